import type { ClusterFacts } from "../../components/changes/clusterFacts";
import type { ClusterAccess } from "../../components/cluster/access";
import type { NodeFacts } from "../../components/cluster/clusterOutputs";
import type { Role } from "../../components/machine/machine";

/** An SSH login. */
export interface Login {
    /** `user@host` or `ssh://user@host:port`. */
    readonly destination: string;
    /** The name of the private key file; undefined if the SSH agent holds the key. */
    readonly keyFile: "login-key" | "admin-key" | undefined;
}

export interface ClusterMachine extends Login {
    readonly name: string;
    readonly role: Role;
    /** The jump host, if any. */
    readonly bastion?: Login;
}

/**
 * The cluster configuration that the last completed `pulumi up` saved in the stack output `facts`. Most fields are
 * optional, because older versions of pulumi-kubeadm did not save them.
 */
export type Facts = Pick<ClusterFacts, "clusterName" | "controlPlaneEndpoint"> &
    Partial<Omit<ClusterFacts, "settings">> & { readonly settings?: Partial<ClusterFacts["settings"]> };

/** What the CLI needs to connect to a cluster. Contains secrets. */
export interface Connections {
    readonly kubeconfig: string;
    readonly machines: readonly ClusterMachine[];
    readonly loginKey: string | undefined;
    readonly adminKey: string | undefined;
    readonly knownHosts: string | undefined;
    readonly bucket: ClusterAccess["bucket"];
    readonly mirror: string | undefined;
    /**
     * The name prefix of the machines' Pulumi resources. Empty if the cluster is configured in Pulumi.STACK.yaml
     * instead of as a KubeadmCluster component.
     */
    readonly prefix: string;
}

/** What the CLI knows about a deployed cluster, from its Pulumi outputs. Contains secrets. */
export interface Cluster extends Connections {
    /** `host:port` of the API server, as the nodes see it. */
    readonly endpoint: string;
    /**
     * The Pulumi name of the KubeadmCluster component, with a suffix if several components share that name. Undefined
     * if the stack does not use KubeadmCluster.
     */
    readonly component: string | undefined;
    readonly facts: Facts;
    readonly nodes: readonly NodeFacts[];
    /** The key that encrypts the etcd snapshots uploaded to S3. */
    readonly snapshotsKey: string | undefined;
}

/** The Pulumi outputs of a stack or KubeadmCluster. Any may be missing until the first `pulumi up` completes. */
export interface ClusterOutputs {
    readonly access?: ClusterAccess | null;
    readonly facts?: Facts | null;
    readonly nodes?: readonly NodeFacts[];
    readonly etcdSnapshotsKey?: string;
    readonly controlPlaneEndpoint?: string;
    // The remaining fields are used only for older stacks that have no `access` output.
    readonly kubeconfig?: string;
    readonly loginKey?: string;
    readonly adminKey?: string;
    readonly knownHosts?: string;
    readonly sshCommands?: Readonly<Record<string, string>>;
    readonly etcdSnapshotsBucket?: ClusterAccess["bucket"];
}

/** A resource in `pulumi stack export`. */
export interface ExportedResource {
    readonly urn: string;
    readonly type: string;
    readonly parent?: string;
    readonly inputs?: Readonly<Record<string, unknown>>;
    readonly delete?: boolean;
    readonly outputs?: ClusterOutputs;
}
