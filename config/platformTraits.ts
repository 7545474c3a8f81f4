import type { ClusterConfig } from "./clusterConfig";

/** What the rules of all clusters, and changes of those that run, need to know of a platform. */
export interface PlatformTraits {
    /** Machines beside nodes and members of etcd that can be made, or cleared and set up, anew: those that HAProxy or kubectl runs on. */
    readonly machinesInFront: (config: ClusterConfig) => readonly string[];
    /** The key that gives its machines their size. */
    readonly sizeKey: keyof ClusterConfig;
    /** Whether another machine becomes a node before the one in its place goes; else that goes first. */
    readonly surges: boolean;
    /** Whether a machine that is to be another one is cleared and set up again, as it cannot be made. */
    readonly clears: boolean;
    /** Whether it makes instances that join by themselves. */
    readonly autoscales: boolean;
    /** Whether its machines have roles of IAM, and a region of AWS. @default false */
    readonly hasRolesOfAws?: boolean;
    /** How many letters the name of a node has more than that of its place. */
    readonly nodeNameSuffix: number;
}
