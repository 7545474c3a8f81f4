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
    return { cluster, described: { ...describeCluster(cluster, keyFolder), inventory }, keyFolder };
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
