import type { ClusterConfig } from "../clusterConfig";
import { isDnsLabel } from "../../base/names";
import { type Pool, type PoolConfig, poolOf, poolsOf } from "../pools";

const etcdMemberLimit = 7;

/** The names of the control planes and of the workers. Workers are listed one pool after another. */
export function nodeNames(config: PoolConfig): { controlPlanes: string[]; workers: string[] } {
    const namesOf = (role: string): string[] =>
        poolsOf(config).flatMap((pool) => (pool.role === role ? pool.nodes : []));
    return { controlPlanes: namesOf("control-plane"), workers: namesOf("worker") };
}

/** The labels and taints of one node: those of its pool and its own. */
export function nodeSettings(config: ClusterConfig, name: string): Pick<Pool, "labels" | "taints"> {
    const pool = poolOf(config, name);
    const own = config.nodes[name] ?? {};
    return {
        labels: { ...pool?.labels, ...own.labels },
        taints: [...(pool?.taints ?? []), ...(own.taints ?? [])],
    };
}

/**
 * Extracts the pool from a machine name: `gpu-3` gives "gpu". Returns undefined if the cluster has no such pool.
 * External etcd machines count as the pool "etcd".
 */
export function poolNameOf({ etcd, workerPools }: ClusterConfig, node: string): string | undefined {
    const pool = /^(.+)-\d+$/.exec(node)?.[1];
    const pools = ["control-plane", "worker", ...Object.keys(workerPools), ...(etcd === "external" ? ["etcd"] : [])];
    return pools.find((name) => name === pool);
}

/** Validates the cluster name and the number of control planes. */
export function countRules(config: ClusterConfig): string[] {
    const { controlPlaneNodes, clusterName } = config;
    return [
        ...(isDnsLabel(clusterName)
            ? []
            : [
                  `clusterName: "${clusterName}" is not a DNS label; ` +
                      `use up to 63 lower-case letters, digits and "-", for example prod-1`,
              ]),
        ...(controlPlaneNodes % 2 === 1 && controlPlaneNodes <= etcdMemberLimit
            ? []
            : [`controlPlaneNodes: ${controlPlaneNodes} ${whyUnsupported(config)}; use 1, 3, 5 or 7`]),
    ];
}

function whyUnsupported({ controlPlaneNodes, etcd }: ClusterConfig): string {
    if (etcd === "external") {
        return "is not a supported number of control planes";
    }
    return controlPlaneNodes % 2 === 0
        ? "is even, but etcd should have an odd count"
        : "exceeds etcd's recommended cluster size";
}
