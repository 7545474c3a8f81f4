import { isDualStack } from "../../base/subnet";
import { tolerationsOf } from "../../base/taint";
import type { ClusterConfig } from "../../config/clusterConfig";
import { hasOneNode } from "../../config/pools";
import { endpointParts } from "../../config/rules/addresses";
import type { Json } from "../../config/values/readers";

const oneNodeAtATime = { rollingUpdate: { maxUnavailable: 1 } };

/**
 * Taints that cilium-operator must tolerate to start in a new cluster. Nodes stay `not-ready` until the operator runs,
 * and `uninitialized` until the cloud controller manager runs.
 */
const newNodeTaints = ["node.kubernetes.io/not-ready", "node.cloudprovider.kubernetes.io/uninitialized"];

/**
 * The Helm values that this cluster requires; the user's `ciliumValues` override them. `endpoint` is the `host:port` at
 * which the nodes reach the API.
 */
export function ciliumValues(config: ClusterConfig, endpoint: string): Record<string, Json> {
    const { host, port } = endpointParts(endpoint);
    return {
        // Use the nodes' pod CIDRs. Cilium's default IPAM pool is all of 10.0.0.0/8.
        ipam: { mode: "kubernetes" },
        ...(isDualStack(config) ? { ipv6: { enabled: true } } : {}),
        k8sServiceHost: host,
        k8sServicePort: String(port),
        kubeProxyReplacement: config.kubeProxyMode === "none",
        // Cilium implements hostPorts only when it replaces kube-proxy. Otherwise, chain the portmap CNI plugin.
        ...(config.kubeProxyMode === "none" ? {} : { cni: { chainingMode: "portmap" } }),
        // Lets pods prefer the CoreDNS pod on their own node.
        loadBalancer: { serviceTopology: true },
        policyEnforcementMode: config.networkPolicies === "none" ? "never" : "default",
        hubble: {
            peerService: { clusterDomain: config.dnsDomain },
            // Renew Hubble's certificates with a CronJob. By default they expire after a year and are not renewed.
            ...(config.hubbleRenewal === false ? {} : { tls: { auto: { method: "cronJob" } } }),
        },
        // Restart Cilium's pods when their configuration changes. By default they keep running with the old settings.
        rollOutCiliumPods: true,
        updateStrategy: oneNodeAtATime,
        envoy: { rollOutPods: true, updateStrategy: oneNodeAtATime },
        operator: {
            rollOutPods: true,
            replicas: hasOneNode(config) ? 1 : 2,
            tolerations: [
                ...tolerationsOf(config.controlPlaneTaints),
                ...newNodeTaints.map((key) => ({ key, operator: "Exists" })),
            ],
        },
    };
}
