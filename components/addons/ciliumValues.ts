import { tolerationsOf } from "../../base/taint";
import type { ClusterConfig } from "../../config/clusterConfig";
import { hasOneNode } from "../../config/pools";
import { endpointParts } from "../../config/rules/addresses";
import type { Json } from "../../config/values/readers";

const oneNodeAtATime = { rollingUpdate: { maxUnavailable: 1 } };

/** No node is Ready, and no cloud controller runs for sure, before the operator has. */
const ofNewNodes = ["node.kubernetes.io/not-ready", "node.cloudprovider.kubernetes.io/uninitialized"];

/** What the cluster needs of Cilium's chart; `ciliumValues` come after it. The endpoint is `host:port` for nodes. */
export function ciliumValues(config: ClusterConfig, endpoint: string): Record<string, Json> {
    const { host, port } = endpointParts(endpoint);
    return {
        // Its own pool is all of 10.0.0.0/8.
        ipam: { mode: "kubernetes" },
        k8sServiceHost: host,
        k8sServicePort: String(port),
        kubeProxyReplacement: config.kubeProxyMode === "none",
        // Beside kube-proxy it has no hostPorts of its own.
        ...(config.kubeProxyMode === "none" ? {} : { cni: { chainingMode: "portmap" } }),
        // Pods prefer the CoreDNS of their node.
        loadBalancer: { serviceTopology: true },
        policyEnforcementMode: config.networkPolicies === "none" ? "never" : "default",
        hubble: { peerService: { clusterDomain: config.dnsDomain } },
        // Else pods keep their settings until they restart by chance.
        rollOutCiliumPods: true,
        updateStrategy: oneNodeAtATime,
        envoy: { rollOutPods: true, updateStrategy: oneNodeAtATime },
        operator: {
            rollOutPods: true,
            replicas: hasOneNode(config) ? 1 : 2,
            tolerations: [
                ...tolerationsOf(config.controlPlaneTaints),
                ...ofNewNodes.map((key) => ({ key, operator: "Exists" })),
            ],
        },
    };
}
