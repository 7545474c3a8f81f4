import type { ClusterConfig } from "./clusterConfig";
import { quantityOf } from "./values/goSyntax";
import type { Autoscaling, WorkerPool } from "./values/poolReader";
import type { Json, Labels } from "./values/readers";

/** A group of identically configured, numbered nodes. */
export interface Pool {
    /** "control-plane", "worker", or a name from `workerPools`. Its nodes are named `<name>-<number>`. */
    readonly name: string;
    readonly role: "control-plane" | "worker";
    /** Node names in numeric order, excluding those in `withoutNodes`. */
    readonly nodes: readonly string[];
    readonly labels: Labels;
    /** Taints, as "key=value:Effect" or "key:Effect". */
    readonly taints: readonly string[];
    /** KubeletConfiguration fields that override the cluster-wide ones. */
    readonly kubelet: Readonly<Record<string, Json>>;
    /** containerd TOML that overrides the cluster-wide settings; empty for none. */
    readonly containerd: string;
    /** Machine size, on platforms that create machines. */
    readonly size: MachineSize;
    /** How many nodes may be unavailable at a time; at least 1. */
    readonly maxUnavailable: number;
}

/** A pool backed by an AWS Auto Scaling group, whose instances join the cluster on boot. */
export interface AutoscalingPool extends Omit<Pool, "nodes" | "role" | "size">, Autoscaling {}

/** CPU and memory of a machine. An omitted field gets the platform's default. */
export interface MachineSize {
    readonly cpus?: number;
    readonly memoryMebibytes?: number;
}

/** The config keys that define a cluster's pools. */
export type PoolConfig = Pick<
    ClusterConfig,
    | "controlPlaneNodes"
    | "controlPlaneLabels"
    | "controlPlaneTaints"
    | "workerNodes"
    | "workerLabels"
    | "workerTaints"
    | "workerMaxUnavailable"
    | "workerPools"
    | "withoutNodes"
>;

/** All fixed-size pools, in order: the control planes, the pool `worker`, then those of `workerPools`. */
export function poolsOf(config: PoolConfig, withoutNodes = config.withoutNodes): Pool[] {
    const controlPlanes: Pool = {
        name: "control-plane",
        role: "control-plane",
        nodes: numbered("control-plane", config.controlPlaneNodes),
        labels: config.controlPlaneLabels,
        taints: config.controlPlaneTaints,
        kubelet: {},
        containerd: "",
        size: {},
        maxUnavailable: 1,
    };
    return [controlPlanes, ...workerPools(config, withoutNodes)];
}

/** Whether the cluster has exactly one node and no autoscaling pool. */
export function hasOneNode(config: PoolConfig): boolean {
    return poolsOf(config).flatMap(({ nodes }) => nodes).length === 1 && autoscalingPools(config).length === 0;
}

/** The autoscaling pools, in config order. A percentage in `maxUnavailable` refers to the pool's maximum size. */
export function autoscalingPools({ workerPools: pools }: Pick<PoolConfig, "workerPools">): AutoscalingPool[] {
    return Object.entries(pools).flatMap(
        ([name, { autoscaling, labels, taints, kubelet, containerd, maxUnavailable }]) =>
            autoscaling === undefined
                ? []
                : [
                      {
                          name,
                          labels,
                          taints,
                          kubelet,
                          containerd,
                          ...autoscaling,
                          maxUnavailable: resolveNodeCount(maxUnavailable, autoscaling.max),
                      },
                  ],
    );
}

/** The pool that contains a node, or undefined. */
export function poolOf(config: PoolConfig, node: string): Pool | undefined {
    return poolsOf(config).find(({ nodes }) => nodes.includes(node));
}

/** The pool name of a machine: its name without the trailing number. */
export function poolOfName(name: string): string {
    return name.replace(/-\d+$/, "");
}

/** The node names of all fixed-size pools (worker-1, worker-2, ...), including those listed in `withoutNodes`. */
export function numberedNodes(config: PoolConfig): string[] {
    return poolsOf(config, []).flatMap(({ nodes }) => nodes);
}

function workerPools(config: PoolConfig, withoutNodes: readonly string[]): Pool[] {
    const { workerLabels: labels, workerTaints: taints, workerMaxUnavailable: maxUnavailable } = config;
    const standard: WorkerPool = {
        count: config.workerNodes,
        labels,
        taints,
        maxUnavailable,
        kubelet: {},
        containerd: "",
    };
    const pools = Object.entries({ worker: standard, ...config.workerPools });
    const named = pools.filter(([, { autoscaling }]) => autoscaling === undefined);
    return named.map(([name, settings]) => {
        const nodes = numbered(name, settings.count).filter((node) => !withoutNodes.includes(node));
        return {
            name,
            role: "worker",
            nodes,
            labels: settings.labels,
            taints: settings.taints,
            kubelet: settings.kubelet,
            containerd: settings.containerd,
            size: sizeOf(settings),
            maxUnavailable: resolveNodeCount(settings.maxUnavailable, nodes.length),
        };
    });
}

function numbered(pool: string, count: number): string[] {
    return Array.from({ length: count }, (_, index) => `${pool}-${String(index + 1)}`);
}

function sizeOf({ cpus, memory }: WorkerPool): MachineSize {
    return {
        ...(cpus === undefined ? {} : { cpus }),
        ...(memory === undefined ? {} : { memoryMebibytes: toMebibytes(memory) }),
    };
}

/** Converts a quantity such as 512Mi or 4Gi to MiB; NaN if invalid. */
export function toMebibytes(memory: string): number {
    return Math.floor(quantityOf(memory) / 1024 ** 2);
}

/** Resolves "3" or "10%" of `count` to a number of nodes, rounded up and at least 1. */
function resolveNodeCount(text: string, count: number): number {
    const number = Number(text.replace("%", ""));
    return Math.max(1, text.endsWith("%") ? Math.ceil((number * count) / 100) : number);
}

/**
 * Enables graceful node shutdown in autoscaling pools, so that pods stop cleanly when AWS terminates an instance. 90 s
 * fits within the 120 s notice of a Spot interruption. These defaults override the cluster-wide kubelet settings.
 */
export const autoscalingKubelet = { shutdownGracePeriod: "90s", shutdownGracePeriodCriticalPods: "20s" };
