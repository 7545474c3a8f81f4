import { type KubernetesObject, titleOf } from "./objects";

type Count =
    | "observedGeneration"
    | "replicas"
    | "updatedReplicas"
    | "availableReplicas"
    | "desiredNumberScheduled"
    | "updatedNumberScheduled"
    | "numberAvailable";

interface Workload {
    readonly spec?: {
        readonly replicas?: number;
        readonly paused?: boolean;
        readonly updateStrategy?: { readonly type: string; readonly rollingUpdate?: { readonly partition?: number } };
        readonly unschedulable?: boolean;
    };
    readonly status?: Readonly<Partial<Record<Count, number>>> & {
        readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    };
}

export const workloadKinds: readonly string[] = ["Deployment", "DaemonSet", "StatefulSet"];

/** Whether `pulumi up` waits for an object of this kind to become ready. */
export function isAwaited({ apiVersion, kind }: KubernetesObject): boolean {
    return kind === "GatewayClass" || (apiVersion === "apps/v1" && workloadKinds.includes(kind));
}

export function podCounts(workload: object): Record<"desired" | "updated" | "available", number> {
    const { spec = {}, status = {} } = workload as Workload;
    return {
        desired: status.desiredNumberScheduled ?? spec.replicas ?? 1,
        updated: status.updatedNumberScheduled ?? status.updatedReplicas ?? 0,
        available: status.numberAvailable ?? status.availableReplicas ?? 0,
    };
}

/** Why a live object is not ready; undefined if it is. */
export function pendingReason(live: KubernetesObject): string | undefined {
    if (live.kind === "GatewayClass") {
        return conditionOf(live, "Accepted") === "True"
            ? undefined
            : `${titleOf(live)} does not have the status condition Accepted=True`;
    }
    const { spec = {}, status = {} } = live as Workload;
    if ((status.observedGeneration ?? 0) < (live.metadata.generation ?? 0)) {
        return `${titleOf(live)} has not been processed by its controller`;
    }
    const { desired, updated, available } = podCounts(live);
    const isManual =
        spec.paused === true ||
        spec.updateStrategy?.type === "OnDelete" ||
        (spec.updateStrategy?.rollingUpdate?.partition ?? 0) > 0;
    if (!isManual && updated < Math.max(desired, status.replicas ?? 0)) {
        return `${titleOf(live)} has not finished its rollout`;
    }
    return available < desired ? `${titleOf(live)} has ${available} of ${desired} pods available` : undefined;
}

/** Returns the down or cordoned nodes if they explain why the `pending` workloads are not ready, and otherwise []. */
export function blockingNodes(pending: readonly KubernetesObject[], nodes: readonly KubernetesObject[]): string[] {
    const away = nodes.filter(
        (node) => conditionOf(node, "Ready") === "Unknown" || (node as Workload).spec?.unschedulable,
    );
    // Tolerate one unavailable pod for each down or cordoned node, but require at least one available pod.
    const isServing = pending
        .map(podCounts)
        .every(({ desired, available }) => available >= Math.max(1, desired - away.length));
    return isServing ? away.map(({ metadata }) => metadata.name) : [];
}

function conditionOf(object: object, type: string): string | undefined {
    return (object as Workload).status?.conditions?.find((condition) => condition.type === type)?.status;
}
