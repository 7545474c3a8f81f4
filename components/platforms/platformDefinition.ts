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
    /** On platform `local`: picks the last octet of the IP address for each new worker pool node. */
    readonly assignHosts: (nodes: readonly string[], before: MachineRecords["hosts"]) => MachineRecords["hosts"];
    /**
     * Whether the machines come with all Kubernetes binaries and images on disk, and so need no downloads.
     * @default false
     */
    readonly bringsMirror?: boolean;
    /** The platform-specific images and files to include in a download mirror. @default none */
    readonly software?: (config: ClusterConfig) => PlatformSoftware;
    /**
     * Creates the machines.
     *
     * @param data A marker resource that stands for the cluster's etcd data. Restoring an etcd snapshot replaces the
     * marker. Every machine must depend on the marker, so that a restore rebuilds the machines only after that.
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
    /** The size of each machine that the platform creates, by machine name. */
    readonly sizes?: Readonly<Record<string, string>>;
    /**
     * The SSH login of the machine that runs kubectl, such as "root@10.0.0.5:22". Used only to detect that the login
     * changed. Not set on platform `local`.
     */
    readonly adminLogin?: string;
}

/** The consequences of changing a platform's settings on a running cluster. */
export interface PlatformChanges {
    /** Error messages for changes that are not allowed, each with a safe alternative. */
    readonly refusals?: readonly string[];
    /**
     * The config keys that change the kubeconfig's server address in this update. kube-apiserver then restarts with a
     * certificate for the new address.
     */
    readonly operatorKeys?: readonly string[];
    /** The config keys that were edited in this update and force a replacement of the load balancer. */
    readonly balancerKeys?: readonly string[];
    /**
     * The advice to show when a change to `controlPlaneEndpoint` is rejected. By default, the user is told to revert
     * the change or move the workloads to a new stack.
     */
    readonly endpointAdvice?: string;
    /** Other consequences to show in the preview, such as dropped connections when a load balancer is added. */
    readonly effects?: readonly Effect[];
}

/** Whether a saved setting changed. A setting that an older pulumi-kubeadm did not save counts as unchanged. */
export function differs<Facts>(fact: keyof Facts, before: Facts, after: Facts): boolean {
    return before[fact] !== undefined && before[fact] !== after[fact];
}
