import { join } from "node:path";
import { cacheFolder, readIfPresent } from "./files";
import type { Cluster } from "./cluster";
import { writeClusterFiles } from "./clusterFiles";
import { connect } from "./connect";
import { type Described, describeCluster } from "./described";
import { findCluster, findClusterResources } from "./findCluster";
import { inventoryOf } from "./inventory";
import { readSummary } from "./missingState";
import type { Stack } from "./stack";
import type { StackSummary } from "./summary";

/** A cluster whose credentials are on disk, ready for ssh and kubectl. */
export interface OpenCluster {
    readonly cluster: Cluster;
    readonly described: Described;
    readonly keyFolder: string;
}

/**
 * Finds the cluster and writes its credentials to disk. They are rewritten each time, because an update from another
 * computer may have replaced machines.
 */
export async function openCluster(stack: Stack): Promise<OpenCluster> {
    connect(stack);
    const cluster = await findCluster(stack);
    const keyFolder = writeClusterFiles(stack, cluster);
    return { cluster, described: describeCluster(cluster, keyFolder), keyFolder };
}

/** Like `openCluster`, but also lists the Kubernetes objects and node settings that pulumi-kubeadm manages. */
export async function openWithInventory(stack: Stack): Promise<OpenCluster> {
    connect(stack);
    const { cluster, resources } = await findClusterResources(stack);
    const keyFolder = writeClusterFiles(stack, cluster);
    const inventory = inventoryOf(cluster, resources);
    const { platform, kubernetesVersion, etcd, software } = cluster.facts;
    const more = {
        inventory,
        versions: { kubernetesVersion, etcd, software },
        isBuiltOffline: platform === "local" && hasOfflineBuild(kubernetesVersion ?? ""),
    };
    return { cluster, described: { ...describeCluster(cluster, keyFolder), ...more }, keyFolder };
}

/** Reads the marker of `publish_mirror` in scripts/mirror.sh. */
function hasOfflineBuild(version: string): boolean {
    const markers = ["amd64", "arm64"].map((each) => join(cacheFolder(), "mirror", ".complete", `${version}-${each}`));
    return markers.some((marker) => readIfPresent(marker).startsWith("built"));
}

/** Summarizes the stack's config file, but with the platform and Kubernetes version of the deployed cluster. */
export function summarizeCluster(stack: Stack, { facts, mirror = "" }: Cluster): StackSummary {
    const ofFile = readSummary(stack, "");
    return {
        ...ofFile,
        platform: facts.platform ?? ofFile.platform,
        kubernetesVersion: facts.kubernetesVersion ?? ofFile.kubernetesVersion,
        mirror: (stack.isProgram && ofFile.mirror) || mirror,
    };
}
