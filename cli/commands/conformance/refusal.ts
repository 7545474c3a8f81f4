import { acceptsPods } from "../../../config/addons";
import { type Described, nodesOf } from "../../stack/described";

export interface Request {
    readonly parallel: string;
    readonly whole: boolean;
    readonly only?: string;
    /** Whether the suite may disrupt the cluster's workloads. */
    readonly yes: boolean;
}

/** Returns an error message if the conformance suite cannot run with these options on this cluster. */
export function refusalOf({ parallel, whole, only, yes }: Request, described: Described): string | undefined {
    const nodes = nodesOf(described);
    const hasWorkers = nodes.some(({ role }) => role === "worker");
    const schedulable = nodes.filter(({ name, role }) => {
        const taints = described.inventory?.nodes.get(name)?.taints;
        // Without recorded taints, assume the defaults: control planes are tainted only if there are workers.
        return taints === undefined ? role === "worker" || !hasWorkers : acceptsPods(taints);
    });
    if (!/^[1-9]\d?$/.test(parallel)) {
        return `--parallel is "${parallel}"; it must be a number from 1 to 99`;
    }
    if (whole && only !== undefined) {
        return "--whole runs all specs, so it cannot be combined with --only";
    }
    if (new Set(nodes.map(({ version }) => version)).size !== 1) {
        return "the nodes have different versions of Kubernetes; complete the upgrade first";
    }
    if (schedulable.length < 2 && described.autoscalingPools.length === 0) {
        return `the suite needs two schedulable nodes, and the cluster has ${schedulable.length}; add workers without taints`;
    }
    return yes
        ? undefined
        : `the suite evicts pods and fills nodes to capacity, which disrupts workloads; add --yes to run it on ${described.clusterName} anyway`;
}
