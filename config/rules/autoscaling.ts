import type { ClusterConfig } from "../clusterConfig";
import type { PlatformTraits } from "../platformTraits";
import type { WorkerPool } from "../values/poolReader";
import { isReservedLabel } from "./kubeletLabels";

/**
 * Validates autoscaling pools: the platform must support them, and their labels must be ones that a kubelet may set.
 */
export function autoscalingRules({ workerPools, platform }: ClusterConfig, { autoscales }: PlatformTraits): string[] {
    return Object.entries(workerPools).flatMap(([name, pool]) =>
        pool.autoscaling === undefined ? [] : problems(`workerPools: ${name}`, pool, autoscales ? undefined : platform),
    );
}

/** Validates one autoscaling pool. `platform` is the platform's name if it cannot autoscale, otherwise undefined. */
function problems(key: string, { autoscaling, labels }: WorkerPool, platform: string | undefined): string[] {
    const { min, max } = autoscaling ?? { min: 0, max: 0 };
    return [
        ...(platform === undefined
            ? []
            : [`${key}: autoscaling: platform ${platform} does not support autoscaling; set a fixed count`]),
        ...(max === 0 ? [`${key}: autoscaling: max: 0 allows no instances; use 1 or more, or remove the pool`] : []),
        ...(min > max ? [`${key}: autoscaling: min ${min} is more than max ${max}`] : []),
        // In an autoscaling pool the kubelet labels its own Node, and Kubernetes forbids that for most kubernetes.io
        // and k8s.io labels. This check also rejects topology labels, which each instance already sets itself.
        ...Object.keys(labels)
            .filter(isReservedLabel)
            .map(
                (label) =>
                    `${key}: label ${label}: this label is reserved by Kubernetes and cannot be set on an autoscaling pool; ` +
                    "use the prefix node.kubernetes.io/ or one of your own, such as example.com/",
            ),
    ];
}
