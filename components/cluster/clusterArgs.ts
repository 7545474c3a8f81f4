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
    /** A marker resource that stands for the cluster's etcd data. Restoring a snapshot replaces the marker. */
    readonly data: random.RandomId;
    /** The claim of this update, which a restore puts into the restored cluster. @default none */
    readonly claim?: pulumi.Output<string>;
    /** Names of the nodes that existed after the last completed `pulumi up`. */
    readonly knownNodes: readonly string[];
    /** For each node name, the date on which a certificate renewal was last triggered. */
    readonly renewals: Readonly<Record<string, string>>;
    /** The issue date of the workers' kubelet serving certificates. A new date renews them. */
    readonly workerCertificatesIssued?: string | undefined;
    /** For each existing node, which machine was allowed to join the cluster, and when. */
    readonly admissions: Readonly<Record<string, Admission>>;
    /** Version of the Secrets encryption key that all API servers have when `pulumi up` starts. @default 0 */
    readonly keyVersion?: number;
    /**
     * Hashes of the running cluster's keys, such as its CA keys. The update fails if it would replace one of these
     * keys. @default none
     */
    readonly keys?: Fingerprints;
    /**
     * Whether the PKI's keys are generated or supplied by the user, and the progress of any key rotation.
     * @default generated keys, no rotation
     */
    readonly keyPlan?: KeyPlan;
    /** Whether this stack took over an existing cluster instead of creating one. @default false */
    readonly isAdopted?: boolean;
    /**
     * Whether the last completed `pulumi up` only observed an existing cluster, without taking over its nodes.
     * @default false
     */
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
