import type { PinnedFile } from "../../../base/addonSoftware";
import type { KubernetesObject } from "./objects";

/** Describes a Helm chart or a set of manifests that is installed, upgraded and removed as a unit (ADR 34). */
export type Release = ChartRelease | ManifestRelease;

interface Common {
    readonly name: string;
    /** The default namespace for the release's objects. It is created if it is missing. */
    readonly namespace: string;
    /** Whether to wait until the workloads are rolled out. */
    readonly wait: boolean;
    readonly timeoutSeconds: number;
    /** Whether to overwrite fields that another field manager has changed. */
    readonly forceConflicts: boolean;
    /** For a chart, secret Helm values. For manifests, the values that replace `${NAME}` placeholders. */
    readonly secrets: Readonly<Record<string, unknown>>;
}

export interface ChartRelease extends Common {
    readonly kind: "chart";
    readonly chart: { readonly download: PinnedFile } | { readonly base64: string };
    /** Sets of Helm values. Later sets override earlier ones. */
    readonly values: readonly Readonly<Record<string, unknown>>[];
    /**
     * Set only for Cilium's chart. It has two effects:
     * - An existing Helm release is upgraded even if it is not labeled as installed by pulumi-kubeadm.
     * - A chart from a mirror need not match the pinned checksum, because the mirror may have repackaged it.
     */
    readonly isCilium?: true;
}

export interface ManifestRelease extends Common {
    readonly kind: "manifests";
    readonly downloads: readonly PinnedFile[];
    readonly objects: readonly KubernetesObject[];
    readonly overrides?: readonly Override[];
    /** Kinds that are never deleted, in addition to CRDs, namespaces, PVCs and PVs. */
    readonly retainedKinds?: readonly string[];
    /** Skip this addon instead of failing if one of its objects already exists and was installed by someone else. */
    readonly yieldsToOthers?: true;
    /** The IngressClass or StorageClass to make the default on first installation. An existing default is kept. */
    readonly defaultClass?: DefaultClass;
}

export interface DefaultClass {
    readonly kind: "IngressClass" | "StorageClass";
    readonly name: string;
    /** Overrides that apply only if the cluster has a second class of this kind, such as another IngressClass. */
    readonly besideOthers?: readonly Override[];
}

/** Sets the field at `path` in a Kubernetes object. If `value` is undefined, the field is removed. */
export interface Override {
    readonly kind: string;
    readonly name: string;
    readonly path: readonly (string | number)[];
    readonly value: unknown;
}

/** The installation options that the built-in addons share. */
export const builtIn = {
    namespace: "kube-system",
    wait: true,
    timeoutSeconds: 300,
    forceConflicts: true,
    secrets: {},
} as const;

/**
 * Marks an object as owned by an addon. The value is the addon's name. This key is an annotation on objects from
 * manifests, and a label on Helm releases and `ReleaseRecord` ConfigMaps.
 */
export const ownerKey = "pulumi-kubeadm/addon";
export const fieldManager = "pulumi-kubeadm-addon";
