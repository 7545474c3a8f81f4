import { nodeFields } from "./nodeSettings";
import { objectOf, refine } from "./objects";
import {
    anyMap,
    type ExtraArgs,
    type Json,
    type Labels,
    mapOf,
    type Reader,
    text,
    wholeNumber,
    withExample,
} from "./readers";

/** The minimum and maximum number of instances in a pool. */
export interface Autoscaling {
    readonly min: number;
    readonly max: number;
}

/** The settings of one pool under the config key `workerPools`. */
export interface WorkerPool {
    readonly count: number;
    /** Size limits of an AWS Auto Scaling group, used instead of `count`. @default none */
    readonly autoscaling?: Autoscaling;
    /** Node labels. @default none */
    readonly labels: Labels;
    /** Node taints, as "key=value:Effect" or "key:Effect". @default none */
    readonly taints: readonly string[];
    /** KubeletConfiguration fields that override the cluster-wide ones. @default none */
    readonly kubelet: Readonly<Record<string, Json>>;
    /** Kubelet flags that override the cluster-wide ones. @default none */
    readonly kubeletExtraArgs?: ExtraArgs;
    /** containerd TOML that overrides the cluster-wide settings. @default none */
    readonly containerd: string;
    /** CPUs per machine, on platforms that create machines. @default chosen by the platform */
    readonly cpus?: number;
    /**
     * Memory per machine, such as "512Mi" or "4Gi", on platforms that create machines. @default chosen by the platform
     */
    readonly memory?: string;
    /** How many nodes may be unavailable at a time: "2" or "25%". @default 10% */
    readonly maxUnavailable: string;
}

const limitsHint = "for example {min: 2, max: 20}";
const limits = objectOf("the fields are", { min: wholeNumber, max: wholeNumber }, { min: limitsHint, max: limitsHint });

const fields = objectOf("a pool has", {
    count: wholeNumber,
    autoscaling: withExample(
        refine(limits, ({ min, max }) => ({ min, max })),
        "{min: 2, max: 20}",
    ),
    labels: nodeFields.labels,
    taints: nodeFields.taints,
    kubelet: withExample(anyMap, "{maxPods: 50}"),
    kubeletExtraArgs: nodeFields.kubeletExtraArgs,
    containerd: withExample(text, '"oom_score = -500"'),
    cpus: wholeNumber,
    memory: text,
    maxUnavailable: text,
});

/** Parses `workerPools` and applies the defaults of each pool. */
export const workerPoolMap: Reader<Readonly<Record<string, WorkerPool>>> = mapOf(refine(fields, withDefaults));

function withDefaults(given: Partial<WorkerPool>): WorkerPool {
    if (given.count === undefined && given.autoscaling === undefined) {
        throw new Error("count is missing; set it to the number of nodes in the pool");
    }
    if (given.count !== undefined && given.autoscaling !== undefined) {
        throw new Error("count and autoscaling are mutually exclusive; keep one of them");
    }
    return {
        labels: {},
        taints: [],
        kubelet: {},
        containerd: "",
        maxUnavailable: "10%",
        ...given,
        count: given.count ?? 0,
    };
}
