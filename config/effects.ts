/**
 * What `pulumi up` does to a machine. `text` is the description that the user sees. The other fields determine which
 * warnings `npm run review` prints.
 */
export interface Impact {
    readonly text: string;
    /**
     * How the change disrupts the Kubernetes API:
     * - `reconnect`: clients may have to reconnect.
     * - `pause`: the API may stall for a few seconds.
     * - `outage`: the API is down.
     * - `clusterOutage`: the API is down, and all pods restart.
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

/** Shown instead of node names when a change affects the whole cluster, such as an addon upgrade. */
export const wholeCluster = "the cluster";

/** Returns a list with one `Effect` on `nodes`, or an empty list if there are no nodes. */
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
    /** What happens to autoscaling pools when the setting changes. Their instances are replaced, not reconfigured. */
    readonly instances?: string;
}

/** The text that the preview shows when a changed setting starts an instance refresh of an autoscaling pool. */
export const instanceRefreshText = "AWS replaces the instances in batches of maxUnavailable";

const kubelet = "the kubelet restarts, pods keep running";
const kubeProxy = "kube-proxy restarts";
const containerd = "containerd restarts, pods keep running";

/** What restarts on the nodes when a setting of the API server, etcd, the kubelet and so on changes. */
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

/** The effect of changing one config key. The preview shows `key` as the reason for the effect. */
export interface ChangeEffect extends SettingEffect, Pick<Impact, "drains" | "irreversible"> {
    readonly key: string;
    /** Describes what the change does to an external etcd member. */
    readonly member?: string;
}
