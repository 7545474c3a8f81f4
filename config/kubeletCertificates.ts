import type { ClusterConfig } from "./clusterConfig";
import { autoscalingPools, poolsOf } from "./pools";
import { assignmentsIn, patchesOf } from "./rules/patchContents";

/** kubeadm reads patches as YAML 1.1, which has several spellings of true. */
const yamlTrue = /^(true|yes|y|on)$/i;

/** Whether the user's kubelet settings or patches configure the kubelet's serving certificate. */
export function setsServingCertificate(kubelet: object, patches: Readonly<Record<string, string>> = {}): boolean {
    return [...Object.entries(kubelet), ...patchesOf("kubeletconfiguration", patches).flatMap(assignmentsIn)].some(
        ([field, value]) =>
            ["tlsCertFile", "tlsPrivateKeyFile"].includes(field) ||
            (field === "serverTLSBootstrap" && yamlTrue.test(String(value))),
    );
}

/**
 * Whether the cluster CA signs every kubelet's serving certificate. False if the user configures those certificates, or
 * if there are autoscaling pools, whose kubelets use self-signed certificates.
 */
export function areKubeletsVerifiable(config: ClusterConfig): boolean {
    return (
        autoscalingPools(config).length === 0 &&
        !setsServingCertificate(config.kubelet, config.patches) &&
        !poolsOf(config).some(({ kubelet }) => setsServingCertificate(kubelet))
    );
}
