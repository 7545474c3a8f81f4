import type { ClusterConfig } from "../clusterConfig";

/** Helm values that the user must not set directly, each mapped to the config key that controls it. */
const derivedValues = {
    kubeProxyReplacement: "kubeProxyMode: none",
    k8sServiceHost: "controlPlaneEndpoint",
    k8sServicePort: "controlPlaneEndpoint",
};

/** Checks that the Cilium keys are used only with `cni: cilium` and do not conflict with other keys. */
export function ciliumRules(config: ClusterConfig): string[] {
    if (config.cni !== "cilium") {
        return (["ciliumChart", "ciliumValues", "hubbleRenewal"] as const)
            .filter((key) => config[key] !== undefined)
            .map((key) => `${key}: has no effect with "cni: ${config.cni}"; set "cni: cilium", or remove this key`);
    }
    const names = Object.keys(config.ciliumValues ?? {});
    return [
        ...Object.entries(derivedValues)
            .filter(([name]) => names.includes(name))
            .map(([name, key]) => `ciliumValues: ${name}: is derived from ${key}; leave it out`),
        ...names
            .filter((name) => name === "namespaceOverride")
            .map((name) => `ciliumValues: ${name}: Cilium must run in kube-system; remove this value`),
        ...names
            .filter((name) => name.includes("."))
            .map(
                (name) =>
                    `ciliumValues: ${name}: dotted names work only with helm --set; to nest the keys, write ${nested(name)}`,
            ),
    ];
}

function nested(path: string): string {
    return path.split(".").reduceRight((inner, name) => `{${name}: ${inner}}`, "…");
}
