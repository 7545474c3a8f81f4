import { type Described, nodesOf } from "../status/described";

export interface Request {
    readonly parallel: string;
    readonly whole: boolean;
    readonly only?: string;
    /** Whether the suite may disturb what runs in the cluster. */
    readonly yes: boolean;
}

/** Why the suite is not run. */
export function refusalOf({ parallel, whole, only, yes }: Request, described: Described): string | undefined {
    const nodes = nodesOf(described);
    const workers = nodes.filter(({ role }) => role === "worker");
    if (!/^[1-9]\d?$/.test(parallel)) {
        return `--parallel is "${parallel}"; it must be a number from 1 to 99`;
    }
    if (whole && only !== undefined) {
        return "--whole runs all specs; leave out --only or --whole";
    }
    if (new Set(nodes.map(({ version }) => version)).size !== 1) {
        return "the nodes have different versions of Kubernetes; complete the upgrade first";
    }
    if ((workers.length || nodes.length) < 2 && described.autoscalingPools.length === 0) {
        return "the suite needs two nodes that take pods, and the cluster has one; set workerNodes to 2 or more";
    }
    return yes
        ? undefined
        : `the suite evicts pods and fills nodes, so it disturbs applications; add --yes if ${described.clusterName} may be disturbed`;
}
