import * as pulumi from "@pulumi/pulumi";
import type { KubeadmClusterArgs } from "./args";

export type { KubeadmClusterArgs, KubeadmHost } from "./args";

/** What the cluster says of a node. */
export interface KubeadmNode {
    /** The name in `hosts`. */
    name: string;
    role: string;
    address: string;
    version: string;
}

/** A highly available Kubernetes cluster on machines that the same program makes, or that are there. */
export declare class KubeadmCluster extends pulumi.ComponentResource {
    /** Opens the cluster for an administrator; known when all nodes have joined. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    /** `host:port` of the API server, as the nodes see it. */
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    /** PEM. */
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<KubeadmNode[]>;
    /** By control plane, the first day on which a certificate of it ends. */
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    /** Opens the snapshots of etcd in S3; empty where none were sent. Secret. */
    readonly etcdSnapshotsKey: pulumi.Output<string>;

    constructor(name: string, args: KubeadmClusterArgs, opts?: pulumi.ComponentResourceOptions);
}

/** A key pair, such as a `PrivateKey` of @pulumi/tls. */
export interface KeyPair {
    privateKeyOpenssh: pulumi.Input<string>;
    publicKeyOpenssh: pulumi.Input<string>;
}

export interface MachineUserDataArgs {
    /** The machine's hostname. */
    name: pulumi.Input<string>;
    /** The key that the machine is known by; its public half is `hostKey` in `hosts`. ED25519. */
    hostKey: KeyPair;
    /** The key that opens the machine; its private half is `hostsKey`. */
    loginKey: KeyPair;
}

/**
 * User data for cloud-init, which nearly all clouds and images take. The new machine has a user `admin` whom `loginKey` opens, the
 * given host key, and the packages that a node needs. It holds the private host key, so it is secret.
 */
export declare function machineUserData(args: MachineUserDataArgs): pulumi.Output<string>;
