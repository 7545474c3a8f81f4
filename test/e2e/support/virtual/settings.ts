const withoutProbes = { name: "kube-proxy", startupProbe: null, livenessProbe: null };

/** Leaves out what emulated workers have no time for. */
export const lightLoad = {
    metricsServer: "none",
    networkPolicies: "none",
    // A kubelet reports by the clock of its machine, which is slow while that is busy.
    controllerManagerExtraArgs: { "node-monitor-grace-period": "10m" },
    patches: {
        // There a probe of kube-proxy's nftables takes longer than its period.
        "kubeproxydaemonset+strategic.json": ofPods({ containers: [withoutProbes] }),
        // CoreDNS would be restarted by its probes before it has started. Lookups so cross the pod network too.
        "corednsdeployment+strategic.json": ofPods({ nodeName: "control-plane-1" }),
    },
};

/** An emulated API server may keep a leader waiting for longer than its lease. */
const patientLeader = {
    "leader-elect-lease-duration": "60s",
    "leader-elect-renew-deadline": "50s",
    "leader-elect-retry-period": "10s",
};

/** Leaves out what an emulated control plane has no time for. */
export const lightControlPlane = {
    metricsServer: "none",
    networkPolicies: "none",
    controllerManagerExtraArgs: patientLeader,
    schedulerExtraArgs: patientLeader,
};

/** Arguments of kubectl. flannel runs iptables for each of its rules every 5 s, which keeps an emulated processor busy. */
export const calmFlannel = [
    ...["set", "env", "--namespace", "kube-flannel", "daemonset/kube-flannel-ds"],
    "FLANNELD_IPTABLES_RESYNC=300",
];

function ofPods(spec: unknown): string {
    return JSON.stringify({ spec: { template: { spec } } });
}
