import type { ClusterConfig } from "./clusterConfig";
import { autoscalingPools, poolsOf } from "./pools";

/** Whether settings of the kubelet, or patches for it, say with which certificate it answers. */
export function bringsCertificate(kubelet: object, patches: Readonly<Record<string, string>> = {}): boolean {
    const ofKubelet = Object.entries(patches).filter(([file]) => file.startsWith("kubeletconfiguration"));
    return [JSON.stringify(kubelet), ...ofKubelet.map(([, content]) => content)].some((text) =>
        /tlsCertFile|tlsPrivateKeyFile|serverTLSBootstrap/.test(text),
    );
}

/** Whether the program signs the certificates of all kubelets. Instances that join by themselves make their own. */
export function areKubeletsVerifiable(config: ClusterConfig): boolean {
    return (
        autoscalingPools(config).length === 0 &&
        !bringsCertificate(config.kubelet, config.patches) &&
        !poolsOf(config).some(({ kubelet }) => bringsCertificate(kubelet))
    );
}
