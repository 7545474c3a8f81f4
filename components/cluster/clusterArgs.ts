import type * as pulumi from "@pulumi/pulumi";
import type * as random from "@pulumi/random";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { UserRelease } from "../addons/releases/userReleases";
import type { RestoreSource } from "../etcd/sendSnapshot";
import type { Machine } from "../machine/machine";
import type { Admission } from "../node/admission";
import type { NodeContext } from "../node/context";
import type { Fingerprints } from "../pki/fingerprints";
import type { KeyPlan } from "../pki/versions";
import type { Platform } from "../platforms/platform";

export interface ClusterArgs extends RestoreSource {
    readonly config: ClusterConfig;
    readonly platform: Platform;
    /** A resource that is replaced whenever an etcd snapshot is restored. All machines depend on this resource. */
    readonly data: random.RandomId;
    /** Names of the nodes that existed after the last completed `pulumi up`. */
    readonly knownNodes: readonly string[];
    /** For each node name, the date on which a certificate renewal was last triggered. */
    readonly renewals: Readonly<Record<string, string>>;
    /** Changing this date renews the kubelet serving certificates of all workers. */
    readonly workerCertificatesIssued?: string | undefined;
    /** The machines that were allowed to join the cluster, by node name. Saved by the last completed `pulumi up`. */
    readonly admissions: Readonly<Record<string, Admission>>;
    /** Version of the Secrets encryption key that all API servers have when `pulumi up` starts. @default 0 */
    readonly keyVersion?: number;
    /** Fingerprints of the running cluster's CA keys, service account key and encryption key seed. @default none */
    readonly keys?: Fingerprints;
    /** How to obtain the PKI's keys, and how far a key rotation has progressed. @default one generated set of keys */
    readonly keyPlan?: KeyPlan;
    /** Whether this stack took over an existing cluster instead of creating one. @default false */
    readonly isAdopted?: boolean;
    /** Whether the last completed `pulumi up` left the nodes unmanaged (`adoption: observe`). @default false */
    readonly wasObserved?: boolean;
    /** The start time of this `pulumi up`, in ISO 8601. */
    readonly now: string;
    /** What the user deploys through the config keys `manifests` and `charts`. @default none */
    readonly userReleases?: readonly UserRelease[];
    /** The names of the resources in the Pulumi state. @default none */
    readonly existingResources?: ReadonlySet<string>;
    /** The prefix of the Pulumi resource names of addons and machines. @default "" */
    readonly prefix?: string;
}

/** The arguments shared by the functions that build a cluster, such as `initialize` and `joinAll`. */
export interface PhaseArgs extends ClusterArgs {
    /** The Pulumi resource name of `parent`, the Cluster component. */
    readonly name: string;
    readonly parent: pulumi.Resource;
    readonly context: NodeContext;
    /** The machines that become nodes. */
    readonly machines: readonly Machine[];
    /** The machines that become external etcd members. */
    readonly etcdMachines: readonly Machine[];
    /** Whether an earlier `pulumi up` has finished creating the cluster. */
    readonly exists: boolean;
}
