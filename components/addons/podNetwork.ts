import type * as pulumi from "@pulumi/pulumi";
import { Addon } from "./addons";
import { Cilium, type CiliumArgs } from "./cilium";
import { flannelManifest } from "./flannel";
import { networkPoliciesManifest } from "./networkPolicies";

export interface PodNetworkArgs extends CiliumArgs {
    /** What names of addons begin with in the stack. */
    readonly prefix: string;
    /** Whether the cluster runs already. */
    readonly exists: boolean;
}

/** The pod network that `cni` names, with what enforces NetworkPolicies. */
export interface PodNetwork {
    /** What nodes need before they join. */
    readonly beforeNodes: readonly pulumi.Resource[];
    /** Declares the steps that no node waits for. In a cluster that runs they wait until all nodes are members. */
    afterNodes(members: readonly pulumi.Resource[]): void;
}

/** Declares the steps of the pod network that come before the nodes. */
export function podNetwork(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    switch (args.config.cni) {
        case "flannel":
            return flannel(args, parent);
        case "cilium":
            return cilium(args, parent);
        case "none":
            return { beforeNodes: [], afterNodes: () => undefined };
    }
}

function flannel(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    const { prefix, config, exists } = args;
    return {
        beforeNodes: [new Addon(`${prefix}flannel`, { ...args, manifest: flannelManifest(config) }, { parent })],
        afterNodes(members) {
            // Nodes that run may lack its image.
            const dependsOn = exists ? members : args.dependsOn;
            const policies = { manifest: networkPoliciesManifest(), isRemoved: config.networkPolicies === "none" };
            new Addon(`${prefix}network-policies`, { ...args, ...policies, dependsOn }, { parent });
        },
    };
}

/** In a cluster that runs it changes last, so that its agents do not restart while nodes do. */
function cilium(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    const release = (dependsOn: readonly pulumi.Resource[]): Cilium =>
        new Cilium(`${args.prefix}cilium`, { ...args, dependsOn }, { parent });
    const first = args.exists ? undefined : release(args.dependsOn);
    return {
        beforeNodes: first === undefined ? [] : [first.installed],
        afterNodes(members) {
            (first ?? release(members)).awaitAgents(members);
        },
    };
}
