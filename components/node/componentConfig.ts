import { yamlDocument } from "../../base/yamlDocument";

/** Settings in the format of a Kubernetes component's configuration file. */
export type Settings = Readonly<Record<string, unknown>>;

/** How kube-proxy forwards Service traffic. */
export type ProxyMode = "nftables" | "iptables";

/** The default kubelet settings: protect the kubelet's API, limit container log sizes and enable seccomp. */
const kubeletDefaults: Settings = {
    authentication: { anonymous: { enabled: false }, webhook: { enabled: true } },
    authorization: { mode: "Webhook" },
    cgroupDriver: "systemd",
    containerLogMaxFiles: 5,
    containerLogMaxSize: "10Mi",
    readOnlyPort: 0,
    rotateCertificates: true,
    seccompDefault: true,
};

/** The cluster's KubeletConfiguration: `settings` merged over the defaults. */
export function kubeletConfiguration(settings: Settings): string {
    return yamlDocument({
        apiVersion: "kubelet.config.k8s.io/v1beta1",
        kind: "KubeletConfiguration",
        ...mergeSettings(kubeletDefaults, settings),
    });
}

/** The KubeProxyConfiguration of the cluster. */
export function kubeProxyConfiguration(mode: ProxyMode, settings: Settings): string {
    return yamlDocument({
        apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
        kind: "KubeProxyConfiguration",
        mode,
        ...settings,
    });
}

/** Merges `over` into `base`. Objects are merged recursively; lists and scalars are replaced. */
export function mergeSettings(base: Settings, over: Settings): Settings {
    const merged = Object.entries(over).map(([key, value]) => {
        const below = base[key];
        return [key, isSettings(below) && isSettings(value) ? mergeSettings(below, value) : value] as const;
    });
    return { ...base, ...Object.fromEntries(merged) };
}

function isSettings(value: unknown): value is Settings {
    return typeof value === "object" && value !== null && !Array.isArray(value);
}
