import type * as pulumi from "@pulumi/pulumi";
import { areKubeletsVerifiable } from "../../config/kubeletCertificates";
import { hasExternalCloudProvider } from "../../config/kubeletFlags";
import { hasOneNode } from "../../config/pools";
import { Addon } from "../addons/addons";
import { MetricsServer } from "../addons/metricsServer";
import { podNetwork } from "../addons/podNetwork";
import { settleDns } from "../addons/settleDns";
import type { PhaseArgs } from "./clusterArgs";
import type { JoinedNodes } from "./joinAll";

/** The addons that this program installs in the cluster. */
export interface ClusterAddons {
    /** The addons that must be installed before nodes join. */
    readonly beforeNodes: readonly pulumi.Resource[];
    /** Declares the remaining addons, such as metrics-server, which need the nodes to have joined. */
    afterNodes(nodes: JoinedNodes): void;
}

/** Declares the cluster's addons. `clusterSteps` are the resources to wait for before using kubectl. */
export function clusterAddons(args: PhaseArgs, clusterSteps: readonly pulumi.Resource[]): ClusterAddons {
    const { name, parent, config, platform, context, exists, prefix = "" } = args;
    const endpoint = platform.endpoint.forNodes;
    const network = podNetwork({ ...context, config, endpoint, prefix, exists, dependsOn: clusterSteps }, parent);
    const ofPlatform = (dependsOn: readonly pulumi.Resource[]): Addon[] =>
        Object.entries(platform.addons ?? {}).map(
            ([addon, manifest]) => new Addon(`${prefix}${addon}`, { ...context, manifest, dependsOn }, { parent }),
        );
    const early = exists ? [] : ofPlatform(clusterSteps);
    return {
        beforeNodes: [...network.beforeNodes, ...early],
        afterNodes({ members, changes }) {
            // Upgrade the cloud-specific addons last: a cloud controller manager must not be newer than any API server.
            const addons = [...(exists ? ofPlatform(members) : early), ...network.afterNodes(members)];
            const metrics = new MetricsServer(
                `${prefix}metrics-server`,
                {
                    ...context,
                    isRemoved: config.metricsServer === "none",
                    verifiesKubelets: areKubeletsVerifiable(config),
                    hasOneNode: hasOneNode(config),
                    hasExternalCloudProvider: hasExternalCloudProvider(config),
                    members,
                    // In an existing cluster, install metrics-server after the nodes are updated. It may need an image
                    // or kubelet serving certificates that the update adds to the nodes.
                    dependsOn: exists ? members : clusterSteps,
                },
                { parent },
            );
            const follows = [...changes, ...[...addons, metrics].map(({ applied }) => applied)];
            const dns = {
                ...context,
                hasOneNode: hasOneNode(config),
                follows,
                settings: kubeadmAddonSettings(context),
            };
            settleDns(`${name}-dns`, members, dns, { parent });
        },
    };
}

/** The settings that affect the CoreDNS and kube-proxy pods. */
function kubeadmAddonSettings({
    clusterConfiguration,
    kubeProxy,
    kubeProxyMode,
    patches,
}: PhaseArgs["context"]): unknown {
    const { kubernetesVersion, imageRepository } = clusterConfiguration;
    const files = Object.keys(patches).filter((file) => /^(corednsdeployment|kubeproxydaemonset)/.test(file));
    return [
        kubernetesVersion,
        imageRepository,
        kubeProxy,
        kubeProxyMode,
        files.sort().map((file) => [file, patches[file]]),
    ];
}
