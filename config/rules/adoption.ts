import type { ClusterConfig } from "../clusterConfig";

/** Checks what `adoption` requires of the other keys. */
export function adoptionRules(config: ClusterConfig): string[] {
    if (config.adoption === undefined) {
        return [];
    }
    if (config.platform !== "hosts" || config.etcd !== "stacked") {
        return ["adoption: only a cluster with platform: hosts and etcd: stacked can be adopted; remove the key"];
    }
    const actions = { restoreFrom: config.restoreFrom, rotation: config.rotation, replace: config.replace[0] };
    return Object.entries(config.adoption === "observe" ? actions : {})
        .filter(([, value]) => value !== undefined)
        .map(([key]) => `${key}: is not possible with adoption: observe; remove it until the cluster is managed`);
}
