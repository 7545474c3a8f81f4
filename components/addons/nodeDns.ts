import { yamlDocument } from "../../base/yamlDocument";
import { corednsReadinessProbe } from "./coredns";

// `k8s-app` makes the kube-dns Service and users' NetworkPolicies select the per-node CoreDNS pods.
// `pulumi-kubeadm/dns` distinguishes them from the pods of kubeadm's CoreDNS Deployment.
const labels = { "k8s-app": "kube-dns", "pulumi-kubeadm/dns": "node" };

/**
 * Besides kubeadm's CoreDNS Deployment, this program runs a CoreDNS DaemonSet, so that each node answers its own DNS
 * queries. Returns the strategic merge patch that derives the DaemonSet's spec from the Deployment's.
 */
export function nodeDnsPatch(): string {
    return yamlDocument({
        metadata: { labels: { "k8s-app": "kube-dns" } },
        spec: {
            selector: { matchLabels: labels },
            // Start a node's new DaemonSet pod before deleting the old one, so that DNS on the node keeps working.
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
            // Request less CPU than kubeadm's CoreDNS pods, because this pod serves only one node.
            // Do not lower the memory request too: every CoreDNS pod caches all Services.
            resources: { requests: { cpu: "25m" } },
            readinessProbe: corednsReadinessProbe,
        },
    ],
};
