import type * as pulumi from "@pulumi/pulumi";
import { Addon } from "./addons";
import { Cilium, type CiliumArgs } from "./cilium";
import { flannelManifest } from "./flannel";
import { networkPoliciesManifest } from "./networkPolicies";

export interface PodNetworkArgs extends CiliumArgs {
    /** The string prepended to the names of the addons' Pulumi resources. */
    readonly prefix: string;
    /** Whether an earlier `pulumi up` has finished creating the cluster. */
    readonly exists: boolean;
}

/** The pod network that `cni` selects, including NetworkPolicy enforcement. */
export interface PodNetwork {
    /** The resources that must exist before nodes join. */
    readonly beforeNodes: readonly pulumi.Resource[];
    /**
     * Declares the second stage of the pod network, after the nodes have been declared.
     *
     * @param members - the resources that wait for each node to be Ready
     * @returns the flannel and NetworkPolicy addons; empty with any other CNI
     */
    afterNodes(members: readonly pulumi.Resource[]): Addon[];
}

/** Declares the pod network resources that must exist before nodes join. Call `afterNodes` to declare the rest. */
export function podNetwork(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    switch (args.config.cni) {
        case "flannel":
            return flannel(args, parent);
        case "cilium":
            return cilium(args, parent);
        case "none":
            return { beforeNodes: [], afterNodes: () => [] };
    }
}

function flannel(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    const { prefix, config, exists } = args;
    const network = new Addon(`${prefix}flannel`, { ...args, manifest: flannelManifest(config) }, { parent });
    return {
        beforeNodes: [network],
        afterNodes(members) {
            // In an existing cluster, wait for the nodes to be updated: until then they may lack the
            // kube-network-policies image.
            const dependsOn = exists ? members : args.dependsOn;
            const policies = { manifest: networkPoliciesManifest(), isRemoved: config.networkPolicies === "none" };
            return [network, new Addon(`${prefix}network-policies`, { ...args, ...policies, dependsOn }, { parent })];
        },
    };
}

/**
 * Declares Cilium. In an existing cluster it is updated last, so that its agents do not restart at the same time as
 * nodes.
 */
function cilium(args: PodNetworkArgs, parent: pulumi.Resource): PodNetwork {
    const release = (dependsOn: readonly pulumi.Resource[]): Cilium =>
        new Cilium(`${args.prefix}cilium`, { ...args, dependsOn }, { parent });
    const first = args.exists ? undefined : release(args.dependsOn);
    return {
        beforeNodes: first === undefined ? [] : [first.installed],
        afterNodes(members) {
            (first ?? release(members)).awaitAgents(members);
            return [];
        },
    };
}
