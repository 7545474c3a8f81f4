import type * as pulumi from "@pulumi/pulumi";
import { areKubeletsVerifiable } from "../../config/kubeletCertificates";
import { hasOneNode } from "../../config/pools";
import { Addon } from "../addons/addons";
import { MetricsServer } from "../addons/metricsServer";
import { podNetwork } from "../addons/podNetwork";
import { settleDns } from "../addons/settleDns";
import type { PhaseArgs } from "./clusterArgs";

/** All that the program runs in the cluster. */
export interface ClusterAddons {
    /** What nodes need before they join. */
    readonly beforeNodes: readonly pulumi.Resource[];
    /** Declares the steps that wait until all nodes are members. */
    afterNodes(members: readonly pulumi.CustomResource[]): void;
}

/** Declares the addons that come before the nodes; `clusterSteps` are those after which the API answers to kubectl. */
export function clusterAddons(args: PhaseArgs, clusterSteps: readonly pulumi.Resource[]): ClusterAddons {
    const { name, parent, config, platform, context, exists, prefix = "" } = args;
    const endpoint = platform.endpoint.forNodes;
    const network = podNetwork({ ...context, config, endpoint, prefix, exists, dependsOn: clusterSteps }, parent);
    const ofPlatform = (dependsOn: readonly pulumi.Resource[]): Addon[] =>
        Object.entries(platform.addons ?? {}).map(
            ([addon, manifest]) => new Addon(`${prefix}${addon}`, { ...context, manifest, dependsOn }, { parent }),
        );
    return {
        beforeNodes: [...network.beforeNodes, ...(exists ? [] : ofPlatform(clusterSteps))],
        afterNodes(members) {
            // In an upgrade, a cloud controller may not be newer than any API server.
            if (exists) {
                ofPlatform(members);
            }
            network.afterNodes(members);
            settleDns(`${name}-dns`, members, { ...context, hasOneNode: hasOneNode(config) }, { parent });
            new MetricsServer(
                `${prefix}metrics-server`,
                {
                    ...context,
                    isRemoved: config.metricsServer === "none",
                    verifiesKubelets: areKubeletsVerifiable(config),
                    hasOneNode: hasOneNode(config),
                    members,
                    // Nodes that run may lack its image, and kubelets the certificates that it verifies.
                    dependsOn: exists ? members : clusterSteps,
                },
                { parent },
            );
        },
    };
}
