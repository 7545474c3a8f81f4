import type * as pulumi from "@pulumi/pulumi";
import type { Architecture } from "../../base/software";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { PlatformTraits } from "../../config/platformTraits";
import type { MachineRecords, Platform } from "./platform";

/** All that is special about a platform. */
export interface PlatformDefinition extends PlatformTraits {
    /** Defaults that are other ones here. */
    readonly defaults: Partial<ClusterConfig>;
    /** What is wrong with a configuration, beside what is wrong on every platform. */
    readonly rules: (config: ClusterConfig) => string[];
    /** Name or address of the load balancer, as the nodes reach it; known before anything is made. */
    readonly endpointHost: (config: ClusterConfig) => string;
    /** What the next update compares its configuration with. */
    readonly facts: (config: ClusterConfig) => PlatformFacts;
    /** What it means for a cluster that runs that the facts are others; `replaced` are nodes that get another machine. */
    readonly changes: (before: PlatformFacts, after: PlatformFacts, replaced: readonly string[]) => PlatformChanges;
    /** Hosts of machines whose names do not say them, from those of the last update. */
    readonly assignHosts: (nodes: readonly string[], before: MachineRecords["hosts"]) => MachineRecords["hosts"];
    /** Whether it gives its machines a folder with all software. @default false */
    readonly bringsMirror?: boolean;
    /** What mirrors need for it, beside the software of every cluster. @default nothing */
    readonly software?: (config: ClusterConfig) => PlatformSoftware;
    /** The machines, made after the cluster's data. */
    readonly create: (
        config: ClusterConfig,
        controlPlaneEndpoint: string,
        records: MachineRecords,
        data: pulumi.Resource,
    ) => Platform | Promise<Platform>;
}

/** What the machines of a platform are, and what else they fetch. */
export interface PlatformSoftware {
    readonly architecture: Architecture;
    readonly images: readonly string[];
    /** As scripts take them. */
    readonly downloads: readonly string[];
}

/** What each platform may say of its machines. */
export interface PlatformFacts {
    /** The address and what else tells each machine from others, where the configuration says it. */
    readonly machines?: Readonly<Record<string, string>>;
    /** The size of each machine that the platform makes. */
    readonly sizes?: Readonly<Record<string, string>>;
    /** By whom and where the machine is reached that takes nodes out, unless platform local makes it. */
    readonly adminLogin?: string;
}

/** What a change of a platform's own settings means, as far as it means anything. */
export interface PlatformChanges {
    /** Why it cannot be, each with the safe way. */
    readonly refusals?: readonly string[];
    /** Keys by which the operator reaches the API under another name, which its certificates have. */
    readonly operatorKeys?: readonly string[];
    /** Keys by which another load balancer comes in the place of the one that is there. */
    readonly balancerKeys?: readonly string[];
    /** The way to another endpoint, which a cluster that runs cannot have. @default a second stack */
    readonly endpointAdvice?: string;
    /** What becomes of machines that stay. */
    readonly effects?: readonly string[];
}

/** Whether a fact is another one. Those of earlier versions of this program may not have it. */
export function differs<Facts>(fact: keyof Facts, before: Facts, after: Facts): boolean {
    return before[fact] !== undefined && before[fact] !== after[fact];
}
