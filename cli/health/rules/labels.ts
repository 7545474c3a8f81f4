import { parseTaint } from "../../../base/taint";
import { type Described, type DescribedMachine, nodesOf } from "../../stack/described";
import type { NodeSettings } from "../../stack/inventory";
import type { Finding } from "../finding";
import { repairedBy, rerun } from "../fix";
import { valueOf } from "../result";
import type { Rule } from "./rule";

/**
 * The labels and taints that a Node must have. Includes kubeadm's control-plane label, because this project's scripts
 * use it as a selector.
 */
export function requiredSettings({ inventory }: Described, { name, role }: DescribedMachine): NodeSettings {
    const { labels = {}, taints = [] } = inventory?.nodes.get(name) ?? {};
    const ofRole = role === "control-plane" ? { "node-role.kubernetes.io/control-plane": "" } : {};
    return { labels: { ...ofRole, ...labels }, taints };
}

/** Reports configured labels and taints that are missing from a Node. Extra labels and taints are ignored. */
export const labelRule: Rule = (described, seen) =>
    nodesOf(described).flatMap((machine): Finding[] => {
        const live = valueOf(seen.api)?.nodes.find(({ name }) => name === machine.name)?.registration;
        if (live === undefined || live.isIgnored || described.inventory === undefined) {
            return [];
        }
        const { labels, taints } = requiredSettings(described, machine);
        const hasTaint = ({ key, value = "", effect }: ReturnType<typeof parseTaint>): boolean =>
            live.taints.some((each) => each.key === key && each.effect === effect && (each.value ?? "") === value);
        const missing = [
            ...Object.entries(labels)
                .filter(([key, value]) => live.labels[key] !== value)
                .map(([key, value]) => `lacks the label ${key}=${value}`),
            ...taints.filter((taint) => !hasTaint(parseTaint(taint))).map((taint) => `lacks the taint ${taint}`),
        ];
        const finding = { severity: "wrong", section: "drift", subject: machine.name } as const;
        const anonymous = "lacks the annotation pulumi-kubeadm/machine, which links the Node to its machine";
        return [
            ...missing.map((what) => ({ ...finding, what, ...repairedBy([{ kind: "node", machine: machine.name }]) })),
            ...(live.hasIdentity
                ? []
                : [{ ...finding, what: anonymous, ...repairedBy([rerun(machine, "membership")]) }]),
        ];
    });
