import type { ClusterConfig } from "../clusterConfig";

/** Values of the chart that follow from keys of the cluster. */
const ownValues = {
    kubeProxyReplacement: "kubeProxyMode: none",
    k8sServiceHost: "controlPlaneEndpoint",
    k8sServicePort: "controlPlaneEndpoint",
};

/** Cilium's keys go with Cilium, and do not contradict other keys. */
export function ciliumRules(config: ClusterConfig): string[] {
    if (config.cni !== "cilium") {
        return (["ciliumChart", "ciliumValues"] as const)
            .filter((key) => config[key] !== undefined)
            .map((key) => `${key}: does nothing with cni: ${config.cni}; set cni: cilium, or leave it out`);
    }
    const names = Object.keys(config.ciliumValues ?? {});
    return [
        ...Object.entries(ownValues)
            .filter(([name]) => names.includes(name))
            .map(([name, key]) => `ciliumValues: ${name}: follows from ${key}; leave it out`),
        ...names
            .filter((name) => name === "namespaceOverride")
            .map((name) => `ciliumValues: ${name}: Cilium runs in kube-system; leave it out`),
        ...names
            .filter((name) => name.includes("."))
            .map((name) => `ciliumValues: ${name}: Helm takes dots only after --set; write ${nested(name)}`),
    ];
}

function nested(path: string): string {
    return path.split(".").reduceRight((inner, name) => `{${name}: ${inner}}`, "…");
}
