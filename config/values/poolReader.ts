import {
    anyMap,
    type ExtraArgs,
    extraArgs,
    type Json,
    labelMap,
    type Labels,
    mapOf,
    mapWith,
    type Reader,
    readItem,
    taintList,
    text,
    wholeNumber,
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

const readers: { readonly [Key in keyof WorkerPool]-?: Reader<NonNullable<WorkerPool[Key]>> } = {
    count: wholeNumber,
    autoscaling: (value) => limits(value),
    labels: labelMap,
    taints: taintList,
    kubelet: anyMap,
    kubeletExtraArgs: extraArgs,
    containerd: text,
    cpus: wholeNumber,
    memory: text,
    maxUnavailable: text,
};

/** Parses `workerPools` and applies the defaults of each pool. */
export const workerPoolMap: Reader<Readonly<Record<string, WorkerPool>>> = mapOf((value) => {
    const given: Partial<WorkerPool> = Object.fromEntries(
        Object.entries(mapWith("a pool has", Object.keys(readers), value)).map(readField),
    );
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
});

function limits(value: Json): Autoscaling {
    const { min, max, ...others } = anyMap(value);
    if (min === undefined || max === undefined || Object.keys(others).length > 0) {
        throw new Error(
            `${JSON.stringify(value)} must have exactly the fields min and max; for example {min: 2, max: 20}`,
        );
    }
    return { min: wholeNumber(min), max: wholeNumber(max) };
}

function readField([field, value]: [string, Json]): [string, unknown] {
    // The cast is safe: `mapWith` has already rejected unknown fields.
    const read: Reader<unknown> = readers[field as keyof WorkerPool];
    return [field, readItem(field, value, read)];
}
