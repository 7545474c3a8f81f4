import { apiPath } from "../../components/addons/releases/apiResources";
import { titleOf } from "../../components/addons/releases/objects";
import type { fieldManager } from "../../components/addons/releases/release";

export interface Manifest {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: { readonly name: string; readonly namespace?: string | undefined };
    readonly data?: Readonly<Record<string, string>>;
    readonly spec?: { readonly replicas?: number };
}

/** A Kubernetes object that this program manages. `step` names the Pulumi resource that applies it. */
export interface OwnedObject {
    /** The display name, such as "DaemonSet kube-system/kube-proxy". */
    readonly title: string;
    readonly path: string;
    readonly step: string;
    /** The field manager with which the object is applied. */
    readonly manager: "pulumi-kubeadm" | "kubeadm" | typeof fieldManager;
    /** If true, the health check does not report edited fields of this object as drift. */
    readonly allowsEdits?: boolean;
    /**
     * The desired manifest, used to detect fields that were removed from the live object. Changed values are detected
     * from managedFields instead.
     */
    readonly manifest: Manifest;
}

export function objectOf(manifest: Manifest, step: string): OwnedObject {
    return { title: titleOf(manifest), path: pathOf(manifest), step, manager: "pulumi-kubeadm", manifest };
}

export function pathOf(manifest: Manifest): string {
    return apiPath(manifest, `${manifest.kind.toLowerCase()}${manifest.kind.endsWith("s") ? "es" : "s"}`);
}

/** A stub manifest that only identifies an object. Used when a script or kubeadm generates the real manifest. */
export function stubOf(kind: string, name: string, namespace = "kube-system"): Manifest {
    const isWorkload = kind === "DaemonSet" || kind === "Deployment";
    return {
        apiVersion: kind.includes("Role") ? "rbac.authorization.k8s.io/v1" : isWorkload ? "apps/v1" : "v1",
        kind,
        metadata: kind.startsWith("Cluster") ? { name } : { name, namespace },
    };
}

/**
 * The objects created by the kubeadm phases upload-config, bootstrap-token and addon. `step` names the Pulumi Command
 * that runs those phases.
 */
export function kubeadmObjects(step: string, hasKubeProxy: boolean): OwnedObject[] {
    const configMap = (name: string, key: string, namespace?: string): Manifest => ({
        ...stubOf("ConfigMap", name, namespace),
        data: { [key]: "any" },
    });
    const role = (name: string, namespace?: string): Manifest[] =>
        ["Role", "RoleBinding"].map((kind) => stubOf(kind, name, namespace));
    const kubeProxy = [
        configMap("kube-proxy", "config.conf"),
        ...["DaemonSet", "ServiceAccount"].map((kind) => stubOf(kind, "kube-proxy")),
        stubOf("ClusterRoleBinding", "kubeadm:node-proxier"),
    ];
    return [
        configMap("kubeadm-config", "ClusterConfiguration"),
        ...role("kubeadm:nodes-kubeadm-config"),
        configMap("kubelet-config", "kubelet"),
        ...role("kubeadm:kubelet-config"),
        configMap("cluster-info", "kubeconfig", "kube-public"),
        ...role("kubeadm:bootstrap-signer-clusterinfo", "kube-public"),
        ...[
            "get-nodes",
            "kubelet-bootstrap",
            "node-autoapprove-bootstrap",
            "node-autoapprove-certificate-rotation",
        ].map((name) => stubOf("ClusterRoleBinding", `kubeadm:${name}`)),
        ...["ConfigMap", "Deployment", "ServiceAccount"].map((kind) => stubOf(kind, "coredns")),
        ...["ClusterRole", "ClusterRoleBinding"].map((kind) => stubOf(kind, "system:coredns")),
        stubOf("Service", "kube-dns"),
        ...(hasKubeProxy ? kubeProxy : []),
    ].map((manifest) => ({ ...objectOf(manifest, step), manager: "kubeadm" }));
}
