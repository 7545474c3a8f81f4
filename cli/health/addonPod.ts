/** A pod of kube-proxy, CoreDNS, the pod network, metrics-server, or the NetworkPolicy enforcer. */
export interface AddonPod {
    readonly namespace: string;
    readonly name: string;
    /** The pod's node; empty while the pod is unscheduled. */
    readonly node: string;
    readonly isReady: boolean;
    /** Present if a container has exited and waits for its restart. */
    readonly isCrashLooping?: true;
    /** When the pod's Ready condition last changed. */
    readonly since: Date;
}

/** The fields of a PodList that are used here. They are not validated, since they come from the API server. */
export interface PodList {
    readonly items: readonly {
        readonly metadata: { readonly namespace: string; readonly name: string; readonly creationTimestamp: string };
        readonly spec: { readonly nodeName?: string };
        readonly status: {
            readonly conditions?: readonly {
                readonly type: string;
                readonly status: string;
                readonly lastTransitionTime: string;
            }[];
            readonly containerStatuses?: readonly {
                readonly restartCount: number;
                readonly state?: { readonly running?: unknown };
            }[];
        };
    }[];
}

/**
 * The API path that lists the addons' pods by their labels. Failed and Succeeded pods are excluded: a node shutdown
 * leaves such pods behind, even after new pods have taken over.
 */
export const addonPodsPath = `/api/v1/pods?${new URLSearchParams({
    labelSelector: "k8s-app in (kube-proxy,kube-dns,flannel,cilium,network-policies,pulumi-kubeadm-metrics-server)",
    fieldSelector: "status.phase!=Failed,status.phase!=Succeeded",
}).toString()}`;

export function addonPods({ items }: PodList): AddonPod[] {
    return items.map(({ metadata: { namespace, name, creationTimestamp }, spec, status }) => {
        const ready = status.conditions?.find(({ type }) => type === "Ready");
        const crashes = status.containerStatuses?.some(
            ({ restartCount, state }) => restartCount > 1 && !state?.running,
        );
        return {
            ...(crashes ? { isCrashLooping: true as const } : {}),
            namespace,
            name,
            node: spec.nodeName ?? "",
            isReady: ready?.status === "True",
            since: new Date(ready?.lastTransitionTime ?? creationTimestamp),
        };
    });
}

/** How long a pod may take to start on a node that has just joined. */
const startMilliseconds = 120_000;

/** Whether a pod is not ready, and either crash-loops or has had enough time to start. */
export function hasFailedToStart({ isReady, isCrashLooping, since }: AddonPod, at: Date): boolean {
    return !isReady && (isCrashLooping ?? at.getTime() - since.getTime() > startMilliseconds);
}
