import { yamlDocument } from "../../base/yamlDocument";
import type { ClusterConfig } from "../../config/clusterConfig";
import { patchesKubeProxy } from "../../config/rules/patches";

/** Patches are applied in the order of their names: this one comes before each that a user may bring, whose fields so count. */
const file = "kubeproxydaemonset#cpu+strategic.yaml";

/**
 * kubeadm's patch that gives kube-proxy a share of a busy node's processors. Without a request it comes after every pod that has
 * one, and Services lead to the pods of a dead machine for seconds longer.
 */
export function kubeProxyPatch({
    kubernetesVersion,
    kubeProxyMode,
}: Pick<ClusterConfig, "kubernetesVersion" | "kubeProxyMode">): Record<string, string> {
    const containers = [{ name: "kube-proxy", resources: { requests: { cpu: "100m" } } }];
    return kubeProxyMode !== "none" && patchesKubeProxy(kubernetesVersion)
        ? { [file]: yamlDocument({ spec: { template: { spec: { containers } } } }) }
        : {};
}
