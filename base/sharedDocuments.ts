/**
 * The Pulumi type token of a component whose only input is a YAML document shared by several nodes, such as kubeadm's
 * ClusterConfiguration.
 */
export const documentType = "kubeadm:index:Document";

/**
 * The YAML documents that all control planes share. Each is registered as a Pulumi component, so that Pulumi policies
 * can check it. `name` is the component's name, and `key` is the input property that holds the YAML.
 */
export const sharedDocuments = [
    { key: "clusterConfiguration", name: "cluster-configuration", appliesToWorkers: false },
    { key: "kubeletConfiguration", name: "kubelet-configuration", appliesToWorkers: true },
    { key: "kubeProxyConfiguration", name: "kube-proxy-configuration", appliesToWorkers: false },
    { key: "patches", name: "control-plane-patches", appliesToWorkers: false },
] as const;

export type SharedDocument = (typeof sharedDocuments)[number]["key"];

/**
 * Appends "---" so that Pulumi diffs the YAML as plain text, and prints only the lines around a change. Without it,
 * Pulumi recognizes a single YAML document and prints all of it.
 */
export function asLines(yaml: string): string {
    return `${yaml}---\n`;
}

/** Removes the trailing "---" line that `asLines` appends, if it is present. */
export function fromLines(text: string): string {
    return text.replace(/(?<=\n)---\n$/, "");
}
