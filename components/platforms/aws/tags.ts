export interface Tags {
    readonly clusterName: string;
    /** The ownership tag by which Kubernetes' AWS controllers find the cluster's resources. */
    readonly forControllers: Readonly<Record<string, string>>;
}

export function tagsOf(clusterName: string): Tags {
    return { clusterName, forControllers: { [`kubernetes.io/cluster/${clusterName}`]: "owned" } };
}

/** The tags for one resource: the cluster name, and the Name that the AWS console shows. */
export function named({ clusterName }: Tags, name: string): Record<string, string> {
    return { "pulumi-kubeadm": clusterName, Name: `${clusterName} ${name}` };
}
