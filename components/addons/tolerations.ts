/** Seconds until a pod is evicted from a node that is not Ready. Kubernetes defaults to 300. */
const evictionSeconds = 10;

/** Lets CoreDNS and metrics-server pods run on control planes, and gets them evicted quickly from failed nodes. */
const tolerations = [
    { key: "CriticalAddonsOnly", operator: "Exists" },
    { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" },
    ...["not-ready", "unreachable"].map((state) => ({
        key: `node.kubernetes.io/${state}`,
        operator: "Exists",
        effect: "NoExecute",
        tolerationSeconds: evictionSeconds,
    })),
];

/**
 * Lets an addon start before the user's cloud controller manager has initialized the nodes. That controller is installed
 * after the cluster, and may itself need DNS.
 */
const uninitialized = {
    key: "node.cloudprovider.kubernetes.io/uninitialized",
    operator: "Exists",
    effect: "NoSchedule",
};

/** The tolerations of CoreDNS and metrics-server. */
export function addonTolerations(hasExternalCloudProvider = false): object[] {
    return hasExternalCloudProvider ? [...tolerations, uninitialized] : tolerations;
}
