import { yamlDocument } from "../../base/yamlDocument";

// `k8s-app` makes the kube-dns Service and users' NetworkPolicies select the per-node CoreDNS pods.
// `pulumi-kubeadm/dns` distinguishes them from the pods of kubeadm's CoreDNS Deployment.
const labels = { "k8s-app": "kube-dns", "pulumi-kubeadm/dns": "node" };

/** The strategic merge patch that turns a copy of kubeadm's CoreDNS Deployment into a DaemonSet. */
export function nodeDnsPatch(): string {
    return yamlDocument({
        metadata: { labels: { "k8s-app": "kube-dns" } },
        spec: {
            selector: { matchLabels: labels },
            // Every node keeps a CoreDNS pod during a rollout: the new pod is ready before the old one is deleted.
            updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: "10%", maxUnavailable: 0 } },
            template: { metadata: { labels }, spec: onEachNode },
        },
    });
}

const onEachNode = {
    affinity: null,
    topologySpreadConstraints: null,
    nodeSelector: { $patch: "replace", "kubernetes.io/os": "linux" },
    tolerations: [{ operator: "Exists" }],
    containers: [
        {
            name: "coredns",
            // Request less CPU than kubeadm's pods, because this pod serves only one node. It needs the same memory,
            // because it still caches all Services.
            resources: { requests: { cpu: "25m" } },
            // Probe often, but tolerate slow answers. While this pod is unready, the node's DNS queries go to other
            // nodes, which may be down.
            readinessProbe: { periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 6 },
        },
    ],
};
