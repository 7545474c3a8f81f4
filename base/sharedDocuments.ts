/**
 * The Pulumi type token of a component whose only input is a YAML document shared by several nodes, such as kubeadm's
 * ClusterConfiguration.
 */
export const documentType = "kubeadm:index:Document";

/**
 * The YAML documents that all control planes share. If `appliesToWorkers` is true, workers use the document too.
 * There is one Pulumi component per document. `name` names the component. `key` names the input that holds the YAML.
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
