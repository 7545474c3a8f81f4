import type { ClusterConfig } from "./clusterConfig";
import { autoscalingPools, poolsOf } from "./pools";

/** Whether the user's kubelet settings or patches configure the kubelet's serving certificate. */
export function setsServingCertificate(kubelet: object, patches: Readonly<Record<string, string>> = {}): boolean {
    const ofKubelet = Object.entries(patches).filter(([file]) => file.startsWith("kubeletconfiguration"));
    return [JSON.stringify(kubelet), ...ofKubelet.map(([, content]) => content)].some((text) =>
        /tlsCertFile|tlsPrivateKeyFile|serverTLSBootstrap/.test(text),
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
