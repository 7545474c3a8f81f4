const withoutProbes = { name: "kube-proxy", startupProbe: null, livenessProbe: null };

/** Pods that an emulated machine has no time for. */
export const fewPods = { metricsServer: "none", networkPolicies: "none" };

/** There a probe of kube-proxy's nftables takes longer than its period. */
export const fewProbes = {
    patches: {
        "kubeproxydaemonset+strategic.json": JSON.stringify({
            spec: { template: { spec: { containers: [withoutProbes] } } },
        }),
    },
};
