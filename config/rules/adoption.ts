import type { ClusterConfig } from "../clusterConfig";

/** Rejects settings that cannot be combined with `adoption` (taking over an existing cluster). */
export function adoptionRules(config: ClusterConfig): string[] {
    if (config.adoption === undefined) {
        return [];
    }
    if (config.platform !== "hosts" || config.etcd !== "stacked") {
        return ['adoption: only a cluster with "platform: hosts" and "etcd: stacked" can be adopted; unset adoption'];
    }
    const actions = { restoreFrom: config.restoreFrom, rotation: config.rotation, replace: config.replace[0] };
    return Object.entries(config.adoption === "observe" ? actions : {})
        .filter(([, value]) => value !== undefined)
        .map(([key]) => `${key}: cannot be used with "adoption: observe"; remove it until you set "adoption: manage"`);
}
