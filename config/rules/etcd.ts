import type { ClusterConfig } from "../clusterConfig";

const sizes = [1, 3, 5];

/** The names of the external etcd machines (etcd-1, etcd-2, ...); empty for stacked etcd. */
export function etcdNames({ etcd, etcdNodes }: Pick<ClusterConfig, "etcd" | "etcdNodes">): string[] {
    return etcd === "stacked" ? [] : Array.from({ length: etcdNodes }, (_, index) => `etcd-${String(index + 1)}`);
}

/** For external etcd, checks the member count and rejects patches that target the etcd static pod. */
export function etcdRules({ etcd, etcdNodes, patches }: ClusterConfig): string[] {
    if (etcd === "stacked") {
        return [];
    }
    return [
        ...(sizes.includes(etcdNodes)
            ? []
            : [`etcdNodes: ${etcdNodes} is not a supported number of members; use 1, 3 or 5`]),
        ...Object.keys(patches)
            .filter((file) => file.startsWith("etcd"))
            .map(
                (file) =>
                    `patches: ${file} patches a static pod, but external etcd does not run as one; use etcdExtraArgs`,
            ),
    ];
}
