import type * as pulumi from "@pulumi/pulumi";
import type { Architecture } from "../../base/software";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { Effect } from "../../config/effects";
import type { PlatformTraits } from "../../config/platformTraits";
import type { MachineRecords, Platform } from "./platform";

/** Everything that differs between platforms. */
export interface PlatformDefinition extends PlatformTraits {
    /** Platform-specific overrides of the config defaults. */
    readonly defaults: Partial<ClusterConfig>;
    /** Platform-specific validation. Returns the error messages. */
    readonly rules: (config: ClusterConfig) => string[];
    /** Name or address at which nodes reach the load balancer; known before any resource is created. */
    readonly endpointHost: (config: ClusterConfig) => string;
    /** The platform settings to save as a stack output, so that the next `pulumi up` can detect changes. */
    readonly facts: (config: ClusterConfig) => PlatformFacts;
    /**
     * Analyses how changed platform settings affect a running cluster. `replaced` lists the nodes that get a new
     * machine.
     */
    readonly changes: (before: PlatformFacts, after: PlatformFacts, replaced: readonly string[]) => PlatformChanges;
    /** Assigns subnet offsets (and so IP addresses) to nodes that have no fixed one. Nodes in `before` keep theirs. */
    readonly assignHosts: (nodes: readonly string[], before: MachineRecords["hosts"]) => MachineRecords["hosts"];
    /** Whether the platform provides a mirror directory with all software on its machines. @default false */
    readonly bringsMirror?: boolean;
    /** The extra software that a mirror must hold for this platform. @default none */
    readonly software?: (config: ClusterConfig) => PlatformSoftware;
    /**
     * Creates the machines. They must depend on the Pulumi resource `data`, which is replaced when etcd is restored
     * from a snapshot.
     */
    readonly create: (
        config: ClusterConfig,
        controlPlaneEndpoint: string,
        records: MachineRecords,
        data: pulumi.Resource,
    ) => Platform | Promise<Platform>;
}

/** A platform's CPU architecture, and the extra images and files that its machines download. */
export interface PlatformSoftware {
    readonly architecture: Architecture;
    readonly images: readonly string[];
    /** The extra files, one line each, in the format of `downloadLines`. */
    readonly downloads: readonly string[];
}

/** The machine settings that platforms save in the stack output `facts`, for the next `pulumi up` to compare with. */
export interface PlatformFacts {
    /** The address, host key and `identity` field of each machine, if the configuration lists the machines. */
    readonly machines?: Readonly<Record<string, string>>;
    /** The size of each machine that the platform creates. */
    readonly sizes?: Readonly<Record<string, string>>;
    /** The SSH login of the machine that runs kubectl. Not set on platform `local`. */
    readonly adminLogin?: string;
}

/** The consequences of changing a platform's settings on a running cluster. */
export interface PlatformChanges {
    /** Error messages for changes that are not allowed, each with a safe alternative. */
    readonly refusals?: readonly string[];
    /**
     * The changed config keys that alter the API host name in the user's kubeconfig. The API servers then need new
     * certificates.
     */
    readonly operatorKeys?: readonly string[];
    /** Changed config keys that cause the load balancer to be replaced. */
    readonly balancerKeys?: readonly string[];
    /** Advice to print when a change of the endpoint is refused. @default create a second stack */
    readonly endpointAdvice?: string;
    /** The effects on the machines that are not replaced. */
    readonly effects?: readonly Effect[];
}

/** Whether a recorded setting changed. A setting that the previous release did not record yet counts as unchanged. */
export function differs<Facts>(fact: keyof Facts, before: Facts, after: Facts): boolean {
    return before[fact] !== undefined && before[fact] !== after[fact];
}
