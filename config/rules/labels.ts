import type { ClusterConfig } from "../clusterConfig";
import type { Labels } from "../values/readers";
import { keyProblem, repeated, valueProblem } from "../../base/names";
import { nodeSettings } from "./nodes";
import { numberedNodes, poolOf, poolsOf } from "../pools";

const effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
const controlPlaneLabel = "node-role.kubernetes.io/control-plane";

/** Validates the labels and taints of all pools and individual nodes. */
export const labelAndTaintRules: readonly ((config: ClusterConfig) => string[])[] = [
    (config) => labelProblems("controlPlaneLabels", config.controlPlaneLabels),
    (config) => labelProblems("workerLabels", config.workerLabels),
    (config) => workerRoleProblems("workerLabels", config.workerLabels),
    (config) => taintProblems("controlPlaneTaints", config.controlPlaneTaints),
    (config) => taintProblems("workerTaints", config.workerTaints),
    (config) =>
        Object.entries(config.workerPools).flatMap(([name, { labels, taints }]) => [
            ...labelProblems(`workerPools: ${name}`, labels),
            ...workerRoleProblems(`workerPools: ${name}`, labels),
            ...taintProblems(`workerPools: ${name}`, taints),
        ]),
    (config) => Object.keys(config.nodes).flatMap((name) => nodeProblems(config, name)),
];

function nodeProblems(config: ClusterConfig, name: string): string[] {
    if (!numberedNodes(config).includes(name)) {
        return [`nodes: "${name}" is not a node of this cluster; the cluster has ${nodeRanges(config)}`];
    }
    const { labels = {}, taints = [] } = config.nodes[name] ?? {};
    const own = taintProblems(`nodes: ${name}`, taints);
    const ofPool = taintProblems("", poolOf(config, name)?.taints ?? []);
    return [
        ...labelProblems(`nodes: ${name}`, labels),
        ...(poolOf(config, name)?.role === "worker" ? workerRoleProblems(`nodes: ${name}`, labels) : []),
        ...own,
        ...(own.length + ofPool.length === 0 ? duplicates(`nodes: ${name}`, nodeSettings(config, name).taints) : []),
    ];
}

/** Summarizes the cluster's node names as ranges, such as "worker-1 to worker-3". */
export function nodeRanges(config: ClusterConfig): string {
    return poolsOf(config, [])
        .map(({ nodes }) => nameRange(nodes))
        .filter((span) => span !== "")
        .join(" and ");
}

/** Formats names as a range, such as "worker-1 to worker-3". A single name is returned unchanged. */
export function nameRange(names: readonly string[]): string {
    return [...new Set([names.at(0) ?? "", names.at(-1) ?? ""])].join(" to ");
}

/** Validates the keys and values of a label map. */
function labelProblems(key: string, labels: Labels): string[] {
    return Object.entries(labels).flatMap(([name, value]) =>
        [keyProblem(name), valueProblem(value), managedLabelProblem(name)]
            .filter((problem) => problem !== undefined)
            .map((problem) => `${key}: label ${name}: ${problem}`),
    );
}

/** Rejects labels that the kubelet or this program sets. */
function managedLabelProblem(name: string): string | undefined {
    return /^(pulumi-kubeadm\/|(beta\.)?kubernetes\.io\/(arch|os)$|kubernetes\.io\/hostname$)/.test(name)
        ? "is reserved for the kubelet or pulumi-kubeadm; use another label key"
        : undefined;
}

function workerRoleProblems(key: string, labels: Labels): string[] {
    return controlPlaneLabel in labels
        ? [`${key}: ${controlPlaneLabel} would make a worker look like a control plane; leave it out`]
        : [];
}

/** Validates the syntax and effect of each taint, and rejects duplicates. */
function taintProblems(key: string, taints: readonly string[]): string[] {
    const problems = taints.flatMap((taint) => {
        const [, name = "", , value = "", effect] = /^([^=:]*)(=([^:]*))?:(.*)$/.exec(taint) ?? [];
        if (effect === undefined) {
            return [`${key}: "${taint}" is not a taint; write key=value:Effect or key:Effect`];
        }
        return [
            keyProblem(name),
            valueProblem(value),
            effects.includes(effect) ? undefined : `"${effect}" is not a taint effect; use ${effects.join(", ")}`,
        ]
            .filter((problem) => problem !== undefined)
            .map((problem) => `${key}: taint ${taint}: ${problem}`);
    });
    return problems.length > 0 ? problems : duplicates(key, taints);
}

/** Reports taints with the same key and effect, which Kubernetes rejects. */
function duplicates(key: string, taints: readonly string[]): string[] {
    return repeated(taints.map((taint) => taint.replace(/=[^:]*/, ""))).map(
        (identity) => `${key}: taint ${identity} is given more than once; a node has one taint per key and effect`,
    );
}
