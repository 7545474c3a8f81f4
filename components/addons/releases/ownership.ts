/* Decides which Kubernetes objects a release (a Helm chart or a set of manifests) may change or delete. */
import { compareVersions } from "../../../config/values/version";
import { crdKind, groupKind, idOf, type KubernetesObject, without } from "./objects";
import { fieldManager, ownerKey } from "./release";

/**
 * Records what was applied for one chart or set of manifests. The record is stored in the cluster, so it stays correct
 * after a failed update or an etcd restore.
 */
export interface ReleaseRecord {
    readonly name: string;
    /** The namespace of the Helm release; undefined for plain manifests. */
    readonly chartNamespace?: string;
    readonly objects: readonly KubernetesObject[];
    readonly retainedKinds?: readonly string[];
    /** Whether the manifests have been applied successfully at least once. */
    readonly isInstalled?: boolean;
}

/** Kinds that are kept when an addon is removed, because deleting them would delete the user's objects or data. */
const retainedKinds = [`${crdKind}.apiextensions.k8s.io`, "Namespace.", "PersistentVolumeClaim.", "PersistentVolume."];
const builtInGroups = /^([^.]*$|(\w+|rbac\.authorization|flowcontrol\.apiserver)\.k8s\.io\/)/;
export const keepAnnotation = "helm.sh/resource-policy";

export function isRetained(object: KubernetesObject): boolean {
    return retainedKinds.includes(groupKind(object));
}

/** The live objects that belong to the user or to another release. */
export function foreignObjects(
    name: string,
    live: readonly KubernetesObject[],
    records: readonly ReleaseRecord[],
): KubernetesObject[] {
    const owners = new Map(records.flatMap((record) => record.objects.map((object) => [idOf(object), record.name])));
    return live.filter((object) => {
        const [recorded, marked] = [owners.get(idOf(object)), object.metadata.annotations?.[ownerKey]];
        // We annotate every object that we apply, so an object without the annotation belongs to someone else.
        // An annotated object can still belong to another release, or have been taken over by another tool.
        return marked === undefined || (recorded === undefined ? hasOtherManager(object) : recorded !== name);
    });
}

function hasOtherManager({ kind, metadata: { managedFields = [] } }: KubernetesObject): boolean {
    // Controllers routinely update objects that they do not own. So count only a write to a CRD's `spec.versions` as
    // proof that another tool manages the object.
    return (
        kind === crdKind &&
        managedFields.some(
            ({ manager, fieldsV1 }) =>
                manager !== fieldManager && JSON.stringify(fieldsV1 ?? {}).includes('"f:versions"'),
        )
    );
}

/**
 * Finds the live CRDs that applying `wanted` could downgrade: those upgraded by another tool, and newer versions of
 * the Gateway API CRDs.
 */
export function upgradedCrds(
    live: readonly KubernetesObject[],
    wanted: readonly KubernetesObject[],
): KubernetesObject[] {
    const versionOf = (object: KubernetesObject | undefined): string =>
        /\d+\.\d+\.\d+/.exec(object?.metadata.annotations?.["gateway.networking.k8s.io/bundle-version"] ?? "")?.[0] ??
        "0.0.0";
    return live.filter(
        (object) =>
            hasOtherManager(object) ||
            compareVersions(versionOf(object), versionOf(wanted.find((each) => idOf(each) === idOf(object)))) > 0,
    );
}

/**
 * The live objects that a release may delete, in two rounds. Custom resources go first, because their finalizers may
 * need the release's controller.
 */
export function deletionRounds(record: ReleaseRecord, live: readonly KubernetesObject[]): KubernetesObject[][] {
    const deleted = live.filter((object) => {
        const { annotations = {} } = object.metadata;
        const isKept =
            isRetained(object) ||
            record.retainedKinds?.includes(object.kind) === true ||
            annotations[keepAnnotation] === "keep";
        return isOwn(record, object) && !isKept;
    });
    const custom = deleted.filter(({ apiVersion }) => !builtInGroups.test(apiVersion));
    return [custom, without(deleted, custom)].filter((round) => round.length > 0);
}

export function isOwn(
    { name, chartNamespace }: ReleaseRecord,
    { metadata: { annotations = {} } }: KubernetesObject,
): boolean {
    return chartNamespace === undefined
        ? annotations[ownerKey] === name
        : annotations["meta.helm.sh/release-name"] === name &&
              annotations["meta.helm.sh/release-namespace"] === chartNamespace;
}
