/** The type of a Pulumi component whose only input is a configuration document that several nodes share. */
export const documentType = "kubeadm:index:Document";

/** Each shared document's input key and component name. All of them apply to the control planes. */
export const sharedDocuments = [
    { key: "clusterConfiguration", name: "cluster-configuration", appliesToWorkers: false },
    { key: "kubeletConfiguration", name: "kubelet-configuration", appliesToWorkers: true },
    { key: "kubeProxyConfiguration", name: "kube-proxy-configuration", appliesToWorkers: false },
    { key: "patches", name: "control-plane-patches", appliesToWorkers: false },
] as const;

export type SharedDocument = (typeof sharedDocuments)[number]["key"];

/**
 * Appends a document separator. Pulumi prints a changed string in full if it is a single YAML document, and otherwise
 * prints only the lines around the change.
 */
export function asLines(yaml: string): string {
    return `${yaml}---\n`;
}

/** The inverse of `asLines`. Other text is returned unchanged. */
export function fromLines(text: string): string {
    return text.replace(/(?<=\n)---\n$/, "");
}
