import { ignoreAnnotation } from "../../components/changes/risks";

/** The fields of a Kubernetes Node that the health checks use. */
export interface NodeObject {
    readonly name: string;
    readonly isReady: boolean;
    /** When the node's Ready condition last changed. */
    readonly since: Date;
    /** The message of the Ready condition. */
    readonly message: string;
    /** The node's active problem conditions, such as "DiskPressure: kubelet has disk pressure". */
    readonly pressures: readonly string[];
    /** The kubelet's version without the leading v, such as 1.37.1. */
    readonly kubeletVersion: string;
    /** False if the node is cordoned. */
    readonly isSchedulable: boolean;
    /** Why pulumi-kubeadm drained the node, such as "reboot". Cleared when pulumi-kubeadm uncordons the node. */
    readonly drainedFor?: string;
    /** Keys of the node's NoSchedule and NoExecute taints. */
    readonly taints: readonly string[];
    /** The name of the node's worker pool, if the node joined by itself from an Auto Scaling group. Otherwise empty. */
    readonly selfJoinedFor: string;
    readonly registration?: Registration;
}

/** The parts of a Node that are lost or changed when it is deleted and registers again. */
export interface Registration {
    readonly labels: Readonly<Record<string, string>>;
    readonly taints: readonly { readonly key: string; readonly value?: string; readonly effect: string }[];
    /** Whether the Node has the annotation pulumi-kubeadm/machine, which links it to its machine. */
    readonly hasIdentity: boolean;
    /**
     * Present if an annotation turns off the label and taint checks for this Node. That is useful when a controller
     * removes a configured taint on purpose.
     */
    readonly isIgnored?: true;
    readonly podSubnet: string | undefined;
}

interface Condition {
    readonly type: string;
    readonly status: string;
    readonly message?: string;
    readonly lastTransitionTime: string;
}

/** The fields of a NodeList that are used here. They are not validated, since they come from the API server. */
export interface NodeList {
    readonly items: readonly {
        readonly metadata: {
            readonly name: string;
            readonly labels?: Readonly<Record<string, string>>;
            readonly annotations?: Readonly<Record<string, string>>;
            readonly creationTimestamp: string;
        };
        readonly spec: {
            readonly unschedulable?: boolean;
            readonly taints?: Registration["taints"];
            readonly podCIDR?: string;
        };
        readonly status: {
            readonly conditions?: readonly Condition[];
            readonly nodeInfo: { readonly kubeletVersion: string };
        };
    }[];
}

/**
 * Conditions that indicate a problem when they are True.
 * https://kubernetes.io/docs/reference/node/node-status/#condition
 */
const problemConditions = ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"];

export function nodeObjects({ items }: NodeList): NodeObject[] {
    return items.map(({ metadata, spec, status }) => {
        const { conditions = [] } = status;
        const ready = conditions.find(({ type }) => type === "Ready");
        const drainedFor = metadata.annotations?.["pulumi-kubeadm/drained"];
        return {
            name: metadata.name,
            isReady: ready?.status === "True",
            since: new Date(ready?.lastTransitionTime ?? metadata.creationTimestamp),
            message: ready?.message ?? "",
            pressures: conditions
                .filter(({ type, status: holds }) => problemConditions.includes(type) && holds === "True")
                .map(({ type, message = "" }) => `${type}: ${message}`),
            kubeletVersion: withoutV(status.nodeInfo.kubeletVersion),
            isSchedulable: spec.unschedulable !== true,
            ...(drainedFor === undefined ? {} : { drainedFor }),
            taints: (spec.taints ?? []).filter(({ effect }) => effect !== "PreferNoSchedule").map(({ key }) => key),
            selfJoinedFor: metadata.labels?.["pulumi-kubeadm/pool"] ?? "",
            registration: {
                labels: metadata.labels ?? {},
                taints: spec.taints ?? [],
                hasIdentity: metadata.annotations?.["pulumi-kubeadm/machine"] !== undefined,
                ...(metadata.annotations?.[ignoreAnnotation] === "true" ? { isIgnored: true as const } : {}),
                podSubnet: spec.podCIDR,
            },
        };
    });
}

/** Removes the leading v from a Kubernetes version. */
export function withoutV(version: string): string {
    return version.replace(/^v/, "");
}
