const withoutProbes = { name: "kube-proxy", startupProbe: null, livenessProbe: null };

/** Disables what emulated workers are too slow to run. */
export const lightLoad = {
    metricsServer: "none",
    networkPolicies: "none",
    // Kubelet heartbeats follow the guest's clock, which lags under load.
    controllerManagerExtraArgs: { "node-monitor-grace-period": "10m" },
    patches: {
        // Under emulation, kube-proxy's nftables probe takes longer than its period.
        "kubeproxydaemonset+strategic.json": ofPods({ containers: [withoutProbes] }),
        // On a worker, probes would restart CoreDNS before it is up. This also makes lookups cross the pod network.
        "corednsdeployment+strategic.json": ofPods({ nodeName: "control-plane-1" }),
    },
};

/** An emulated API server may keep a leader waiting for longer than its lease. */
const patientLeader = {
    "leader-elect-lease-duration": "60s",
    "leader-elect-renew-deadline": "50s",
    "leader-elect-retry-period": "10s",
};

/** Disables what an emulated control plane is too slow to run. */
export const lightControlPlane = {
    metricsServer: "none",
    networkPolicies: "none",
    controllerManagerExtraArgs: patientLeader,
    schedulerExtraArgs: patientLeader,
};

/** kubectl arguments that slow flannel's resync. Running iptables for each rule every 5 s saturates an emulated CPU. */
export const calmFlannel = [
    ...["set", "env", "--namespace", "kube-flannel", "daemonset/kube-flannel-ds"],
    "FLANNELD_IPTABLES_RESYNC=300",
];

function ofPods(spec: unknown): string {
    return JSON.stringify({ spec: { template: { spec } } });
}
