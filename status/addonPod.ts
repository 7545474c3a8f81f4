/** A pod of kube-proxy, CoreDNS, the pod network, metrics-server, or what enforces NetworkPolicies. */
export interface AddonPod {
    readonly namespace: string;
    readonly name: string;
    /** The node that it is on; empty while it waits for one. */
    readonly node: string;
    readonly isReady: boolean;
    /** Since when it is Ready, or is not. */
    readonly since: Date;
}

/** The fields of a PodList that are used; the API server guarantees its own form. */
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
        };
    }[];
}

/**
 * Where the API has them: by the labels that kubeadm and the program's manifests give them. Pods that a shutdown of their node has
 * ended stay as Failed or Succeeded, with others in their places.
 */
export const addonPodsPath = `/api/v1/pods?${new URLSearchParams({
    labelSelector: "k8s-app in (kube-proxy,kube-dns,flannel,cilium,network-policies,pulumi-kubeadm-metrics-server)",
    fieldSelector: "status.phase!=Failed,status.phase!=Succeeded",
}).toString()}`;

export function addonPods({ items }: PodList): AddonPod[] {
    return items.map(({ metadata: { namespace, name, creationTimestamp }, spec, status }) => {
        const ready = status.conditions?.find(({ type }) => type === "Ready");
        return {
            namespace,
            name,
            node: spec.nodeName ?? "",
            isReady: ready?.status === "True",
            since: new Date(ready?.lastTransitionTime ?? creationTimestamp),
        };
    });
}
