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

/** Validates one autoscaling pool. `platform` is undefined if the platform supports autoscaling. */
function problems(key: string, { autoscaling, labels }: WorkerPool, platform: string | undefined): string[] {
    const { min, max } = autoscaling ?? { min: 0, max: 0 };
    return [
        ...(platform === undefined
            ? []
            : [`${key}: autoscaling: platform ${platform} does not support autoscaling; set a fixed count`]),
        ...(max === 0 ? [`${key}: autoscaling: max: 0 allows no instances; use 1 or more, or remove the pool`] : []),
        ...(min > max ? [`${key}: autoscaling: min ${min} is more than max ${max}`] : []),
        // In an autoscaling pool, the kubelet sets the labels. Kubernetes does not let a kubelet set most kubernetes.io
        // and k8s.io labels. Topology labels are rejected too, because they are set automatically.
        ...Object.keys(labels)
            .filter(isReservedLabel)
            .map(
                (label) =>
                    `${key}: label ${label}: this label is reserved by Kubernetes and cannot be set on an autoscaling pool; ` +
                    "use the prefix node.kubernetes.io/ or one of your own, such as example.com/",
            ),
    ];
}
