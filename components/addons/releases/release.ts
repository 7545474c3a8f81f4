import type { PinnedFile } from "../../../base/addonSoftware";
import type { KubernetesObject } from "./objects";

/** A chart or a set of manifests that is installed, upgraded and removed as one (ADR 34). Plain data. */
export type Release = ChartRelease | ManifestRelease;

interface Common {
    readonly name: string;
    /** The namespace of objects that name none. It is created if it is missing. */
    readonly namespace: string;
    /** Whether to wait until the workloads are rolled out. */
    readonly wait: boolean;
    readonly timeoutSeconds: number;
    /** Whether to overwrite fields that another field manager has changed. */
    readonly forceConflicts: boolean;
    /** Helm values, or the values of `${NAME}` in manifests. */
    readonly secrets: Readonly<Record<string, unknown>>;
}

export interface ChartRelease extends Common {
    readonly kind: "chart";
    readonly chart: { readonly download: PinnedFile } | { readonly base64: string };
    /** Later values override earlier ones. */
    readonly values: readonly Readonly<Record<string, unknown>>[];
    /** For Cilium, whose existing Helm releases have no label, and whose chart a mirror may have repackaged. */
    readonly isCilium?: true;
}

export interface ManifestRelease extends Common {
    readonly kind: "manifests";
    readonly downloads: readonly PinnedFile[];
    readonly objects: readonly KubernetesObject[];
    readonly overrides?: readonly Override[];
    /** Kinds that are never deleted, besides the usual ones. */
    readonly retainedKinds?: readonly string[];
    /** Skips the release instead of failing if someone else has installed one of its objects. */
    readonly yieldsToOthers?: true;
    /** A class of the release that becomes the default at installation, unless the cluster has one. */
    readonly defaultClass?: DefaultClass;
}

export interface DefaultClass {
    readonly kind: "IngressClass" | "StorageClass";
    readonly name: string;
    /** Further overrides for a cluster that has another class of this kind. */
    readonly besideOthers?: readonly Override[];
}

/** Sets one field of an object; undefined removes it. */
export interface Override {
    readonly kind: string;
    readonly name: string;
    readonly path: readonly (string | number)[];
    readonly value: unknown;
}

/** The settings of the built-in addons. */
export const builtIn = {
    namespace: "kube-system",
    wait: true,
    timeoutSeconds: 300,
    forceConflicts: true,
    secrets: {},
} as const;

/** The annotation of objects, and the label of Helm releases and records, that names their release. */
export const ownerKey = "pulumi-kubeadm/addon";
export const fieldManager = "pulumi-kubeadm-addon";
