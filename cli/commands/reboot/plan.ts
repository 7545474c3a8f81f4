import { didYouMean } from "../../../base/names";
import { type Described, type DescribedMachine, isInFront } from "../../stack/described";
import type { Section } from "../../health/finding";
import { checkHealth } from "../../health/checkHealth";
import { valueOf } from "../../health/result";
import { reportOf, type Observation } from "../../health/observation";

/** The value of the Node annotation pulumi-kubeadm/drained while a node is drained for a reboot. */
export const reason = "reboot";

/**
 * Only problems in these sections of the status report block a reboot. Rebooting does not worsen other problems, such
 * as an expiring certificate.
 */
const blockingSections: readonly Section[] = ["cluster", "nodes", "etcd", "load balancers"];

/**
 * The machines to reboot, in order. If `named` is empty, selects the machines that need a reboot. If an interrupted run
 * left a node drained, that node comes first. Throws for an unknown name.
 */
export function queueOf(described: Described, seen: Observation, named: readonly string[] | "all"): DescribedMachine[] {
    const machines = described.machines.filter((machine) => !isInFront(machine));
    const known = machines.map(({ name }) => name);
    const nodeName = (given: string): string =>
        machines.find(({ machineName }) => machineName === given)?.name ?? given;
    const names = named === "all" ? known : named.map(nodeName);
    const wrong = names.find((name) => !known.includes(name));
    if (wrong !== undefined) {
        throw new Error(
            `${wrong} is neither a node nor an etcd member; ${didYouMean(wrong, known, "check npm run status")}`,
        );
    }
    const asked = machines.filter(({ name }) =>
        names.length > 0 ? names.includes(name) : reportOf(seen, name)?.needsReboot,
    );
    return [...new Set([...machines.filter(({ name }) => isInProgress(seen, name)), ...asked])];
}

/** Whether an earlier run drained this node and did not uncordon it. */
export function isInProgress(seen: Observation, node: string): boolean {
    return valueOf(seen.api)?.nodes.find(({ name }) => name === node)?.drainedFor === reason;
}

/** The problems that make a reboot of any machine unsafe now; empty if a reboot is safe. */
export function obstacles(described: Described, seen: Observation): string[] {
    const drained = (valueOf(seen.api)?.nodes ?? []).filter(({ drainedFor }) => drainedFor !== undefined);
    return [
        ...problemsIn(blockingSections, described, seen),
        ...drained.map(({ name }) => `${name}: is still drained by an unfinished npm run reboot or pulumi up`),
    ];
}

/** The etcd health problems that make it unsafe to take a member down now. */
export function etcdObstacles(described: Described, seen: Observation): string[] {
    const silent = described.etcdMembers.filter((name) => reportOf(seen, name) === undefined);
    return [...silent.map((name) => `${name}: does not respond over SSH`), ...problemsIn(["etcd"], described, seen)];
}

function problemsIn(sections: readonly Section[], described: Described, seen: Observation): string[] {
    return checkHealth(described, seen, { certificateDays: 0 })
        .filter(({ severity, section }) => severity !== "note" && sections.includes(section))
        .map(({ subject, what }) => `${subject}: ${what}`);
}
