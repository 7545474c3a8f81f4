/**
 * What `pulumi up` does to a machine. `text` is only displayed; the other fields decide what `npm run review` warns
 * about.
 */
export interface Impact {
    readonly text: string;
    /**
     * The disruption that API clients see; the values are listed from mildest to worst. In a `clusterOutage` all pods
     * restart too.
     */
    readonly api?: "reconnect" | "pause" | "outage" | "clusterOutage";
    readonly drains?: boolean;
    /** Whether the machine leaves the cluster without a replacement. */
    readonly removes?: boolean;
    readonly dataLost?: string;
    /** Whether the change cannot be undone by a later config edit. */
    readonly irreversible?: boolean;
}

/** One line of a preview: what `pulumi up` does, and to which machines. */
export interface Effect extends Impact {
    readonly nodes: readonly string[];
    /** Why the nodes change, usually the name of the edited config key; empty if unknown. */
    readonly cause: string;
}

/** Builds the preview entry for a change to `nodes`, as a one-item list. The list is empty if `nodes` is empty. */
export function effectOn(nodes: readonly string[], impact: Impact | string, cause = ""): Effect[] {
    return nodes.length === 0 ? [] : [{ nodes, ...(typeof impact === "string" ? { text: impact } : impact), cause }];
}

/** Formats an effect as a line of `pulumi preview`. */
export function effectLine({ nodes, text, cause, dataLost }: Effect): string {
    const line = `${nodes.join(", ")}: ${text}${cause === "" ? "" : ` (${cause})`}`;
    return dataLost === undefined ? line : `${line}; data lost: ${dataLost}`;
}

/** What happens on each kind of node when a setting changes. */
export interface SettingEffect {
    readonly restartsApiServer?: boolean;
    readonly controlPlane?: string;
    readonly worker?: string;
    /** The effect on the instances of autoscaling pools, which are replaced instead of reconfigured. */
    readonly instances?: string;
}

/** The effect of a changed setting on an autoscaling pool: an instance refresh. */
export const instanceRefreshText = "AWS replaces the instances, maxUnavailable at a time";

const kubelet = "the kubelet restarts, pods keep running";
const kubeProxy = "kube-proxy restarts";
const containerd = "containerd restarts, pods keep running";

/** The effect of a changed setting, by the component that it configures. */
export const restarts = {
    apiServer: { controlPlane: "kube-apiserver restarts", restartsApiServer: true },
    controllerManager: { controlPlane: "kube-controller-manager restarts" },
    scheduler: { controlPlane: "kube-scheduler restarts" },
    etcd: { controlPlane: "etcd and kube-apiserver restart", restartsApiServer: true },
    kubelet: { controlPlane: kubelet, worker: kubelet, instances: instanceRefreshText },
    coredns: { controlPlane: "CoreDNS pods are replaced" },
    kubeProxy: { controlPlane: kubeProxy, worker: kubeProxy },
    containerd: { controlPlane: containerd, worker: containerd, instances: instanceRefreshText },
} as const satisfies Readonly<Record<string, SettingEffect>>;
