import type * as pulumi from "@pulumi/pulumi";
import type * as random from "@pulumi/random";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { Beginning } from "../etcd/sendSnapshot";
import type { Machine } from "../machine/machine";
import type { Admission } from "../node/admission";
import type { NodeContext } from "../node/context";
import type { Platform } from "../platforms/platform";

export interface ClusterArgs extends Beginning {
    readonly config: ClusterConfig;
    readonly platform: Platform;
    /** Stands for the cluster's data; the machines were made after it. */
    readonly data: random.RandomId;
    /** Nodes that the last completed update left running. */
    readonly knownNodes: readonly string[];
    /** By node, when its certificates were last found to be due. */
    readonly renewals: Readonly<Record<string, string>>;
    /** By node, which of its machines the last completed update left admitted. */
    readonly admissions: Readonly<Record<string, Admission>>;
    /** Version of the key for Secrets that all API servers have when the update begins. @default 0 */
    readonly keyVersion?: number;
    /** When this update began, ISO 8601. */
    readonly now: string;
    /** What names of addons begin with in the stack, as those of machines do. @default nothing */
    readonly prefix?: string;
}

/** What each phase of a cluster is made from. */
export interface PhaseArgs extends ClusterArgs {
    /** Name of the cluster's component, which is the parent. */
    readonly name: string;
    readonly parent: pulumi.Resource;
    readonly context: NodeContext;
    /** Those that become nodes. */
    readonly machines: readonly Machine[];
    /** Those that become members of external etcd. */
    readonly etcdMachines: readonly Machine[];
    /** Whether an earlier update has completed the cluster. */
    readonly exists: boolean;
}
