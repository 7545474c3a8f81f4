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
    /**
     * Allocates IP addresses to the `workerPools` nodes on platform `local`; other platforms allocate none. Each
     * address is an offset in the subnet (40 for 172.30.0.40). Nodes listed in `before` keep their addresses.
     */
    readonly assignHosts: (nodes: readonly string[], before: MachineRecords["hosts"]) => MachineRecords["hosts"];
    /**
     * Whether the machines come with all Kubernetes binaries and images on disk, and so need no downloads.
     * @default false
     */
    readonly bringsMirror?: boolean;
    /** The platform-specific images and files to include in a download mirror. @default none */
    readonly software?: (config: ClusterConfig) => PlatformSoftware;
    /**
     * Creates the machines. `data` is a resource that Pulumi replaces when an etcd snapshot is restored. Each machine
     * must depend on that resource, so that a restore also rebuilds the machine.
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
    /** The extra files to download, in the format of `downloadLines` in base/software.ts. */
    readonly downloads: readonly string[];
}

/** Machine settings that are saved in the stack output `facts`, so that the next `pulumi up` can detect changes. */
export interface PlatformFacts {
    /**
     * On platform `hosts`: the address, SSH host key and `identity` of each machine. `identity` is an optional config
     * value that the user changes to signal that the server was rebuilt.
     */
    readonly machines?: Readonly<Record<string, string>>;
    /** The size of each machine that the platform creates. */
    readonly sizes?: Readonly<Record<string, string>>;
    /** Identifies the SSH user and host of the machine that runs kubectl. Not set on platform `local`. */
    readonly adminLogin?: string;
}

/** The consequences of changing a platform's settings on a running cluster. */
export interface PlatformChanges {
    /** Error messages for changes that are not allowed, each with a safe alternative. */
    readonly refusals?: readonly string[];
    /**
     * Changed config keys that affect the server address in the user's kubeconfig. The API servers need certificates
     * for the new address.
     */
    readonly operatorKeys?: readonly string[];
    /** Changed config keys that cause the load balancer to be replaced. */
    readonly balancerKeys?: readonly string[];
    /**
     * The advice to show when a change to `controlPlaneEndpoint` is rejected. By default, the user is told to revert
     * the change or move the workloads to a new stack.
     */
    readonly endpointAdvice?: string;
    /** What the changed settings do to machines that are updated in place rather than replaced. */
    readonly effects?: readonly Effect[];
}

/** Whether a saved setting changed. A setting that an older pulumi-kubeadm did not save counts as unchanged. */
export function differs<Facts>(fact: keyof Facts, before: Facts, after: Facts): boolean {
    return before[fact] !== undefined && before[fact] !== after[fact];
}
