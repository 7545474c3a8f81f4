import type { ClusterConfig } from "./clusterConfig";

/** The properties of a platform that are needed to validate the config and to predict the effects of changing it. */
export interface PlatformTraits {
    /**
     * The names of the cluster's support machines: load balancers, and any bastion or admin host. The config key
     * `replace` accepts these names as well as node names.
     */
    readonly machinesInFront: (config: ClusterConfig) => readonly string[];
    /** The config key that sets machine sizes. */
    readonly sizeKey: keyof ClusterConfig;
    /** Whether a replacement machine joins before the old one is removed. Otherwise the old one is removed first. */
    readonly surges: boolean;
    /** Whether replacing a machine means wiping and reusing it, because the platform cannot create machines. */
    readonly clears: boolean;
    /** Whether the platform supports autoscaling pools. */
    readonly autoscales: boolean;
    /** Whether the machines have IAM roles and an AWS region. @default false */
    readonly hasRolesOfAws?: boolean;
    /** How many characters the platform appends to node names. AWS appends part of the instance ID, as in "-i3f9ab". */
    readonly nodeNameSuffix: number;
}
