/*
 * Converts the configuration that kubeadm stores in ConfigMaps to config keys, leaving out unset fields and defaults.
 */
import { IPv4 } from "ipaddr.js";
import { parse } from "yaml";
import { kubeletConfiguration } from "../../../components/node/componentConfig";
import type { Json } from "../../../config/values/readers";
import { type Conversion, convert } from "../../setup/import/convert";
import { type Fields, fieldsOf, prune, textAt } from "./fields";
import type { Seen } from "./seen";

const zeros: readonly Json[] = [false, 0, "", "0", "0s"];
/** The KubeProxyConfiguration fields for which a zero value does not mean "unset". */
const proxyPointers =
    /^(featureGates\.|conntrack\.(maxPerCore|min|tcp.*Timeout)$|oomScoreAdj$)|\.(localhostNodePorts|masqueradeBit)$/;

/** Converts the cluster's ClusterConfiguration, KubeletConfiguration and KubeProxyConfiguration to config keys. */
export function convertUploaded({ cluster, kubelet, kubeProxy }: Seen): Conversion {
    const proxy = prune(
        kubeProxy ?? { mode: "none" },
        (path, value) => value === null || (zeros.includes(value) && !proxyPointers.test(path)),
    );
    const fields = prune(cluster, (path) => ["etcd.local.imageTag", "proxy.disabled"].includes(path));
    // Fill in the Kubernetes defaults for three fields that the cluster may leave unset. Otherwise pulumi-kubeadm's own
    // defaults would apply, and adoption would change the cluster.
    return convert([
        { kind: "ClusterConfiguration", fields: { encryptionAlgorithm: "RSA-2048", ...fields } },
        { kind: "KubeletConfiguration", fields: { seccompDefault: false, ...withoutKubeletZeros(kubelet) } },
        { kind: "KubeProxyConfiguration", fields: { mode: "iptables", ...proxy } },
    ]);
}

/** Removes the fields of a KubeletConfiguration in which a zero value, such as "0s", only means "unset". */
export function withoutKubeletZeros(kubelet: Fields): Fields {
    return prune(
        kubelet,
        (path, value) =>
            value === null ||
            path === "containerRuntimeEndpoint" ||
            (value === "0s" && !path.startsWith("evictionSoftGracePeriod.")) ||
            (path.startsWith("logging.") && zeros.includes(value)),
    );
}

/** kubeadm's cluster DNS address: the tenth address of the Service subnet. */
export function kubeadmDnsAddress(cluster: Fields): string {
    const subnet = textAt(cluster, "networking.serviceSubnet")
        .split(",")
        .find((each) => IPv4.isValidCIDR(each));
    const octets = subnet === undefined ? [] : IPv4.networkAddressFromCIDR(subnet).octets;
    return octets.map((octet, index) => (index === 3 ? octet + 10 : octet)).join(".");
}

/** The settings that kubeadm and pulumi-kubeadm apply by default, and that therefore need no config key. */
export function impliedSettings(cluster: Fields): Fields {
    return {
        imageRepository: "registry.k8s.io",
        apiServerExtraArgs: { "shutdown-delay-duration": "4s", "shutdown-send-retry-after": "true" },
        kubelet: fieldsOf(
            parse(
                kubeletConfiguration({
                    authentication: { x509: { clientCAFile: "/etc/kubernetes/pki/ca.crt" } },
                    clusterDNS: [kubeadmDnsAddress(cluster)],
                    healthzBindAddress: "127.0.0.1",
                    healthzPort: 10248,
                    staticPodPath: "/etc/kubernetes/manifests",
                }),
            ),
        ),
        kubeProxy: { bindAddress: "0.0.0.0", clientConnection: { kubeconfig: "/var/lib/kube-proxy/kubeconfig.conf" } },
    };
}
