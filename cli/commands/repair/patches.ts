/* Builds JSON merge patches. Those that include a resourceVersion fail if the object has changed since it was read. */
import { parseTaint } from "../../../base/taint";
import type { NodeList } from "../../health/nodeObject";
import { editsOf, type Fields, leavesOf, type LiveObject, repairingAnnotation } from "../../health/objectEdits";
import type { NodeSettings } from "../../stack/inventory";
import type { OwnedObject } from "../../stack/ownedObjects";

export type LiveNode = Pick<LiveObject, "metadata"> & Pick<NodeList["items"][number], "spec">;

/** Sets the configured labels and taints, and keeps all others. */
export function nodePatch({ labels, taints }: NodeSettings, { metadata: { resourceVersion }, spec }: LiveNode): object {
    const wanted = taints.map(parseTaint);
    const others = (spec.taints ?? []).filter(
        (each) => !wanted.some(({ key, effect }) => key === each.key && effect === each.effect),
    );
    return { metadata: { resourceVersion, labels }, spec: { taints: [...others, ...wanted] } };
}

/**
 * Transfers ownership of manually edited fields to the field manager that normally applies the object. This lets the
 * next server-side apply remove manually added fields, since an apply removes only fields that its manager owns.
 */
export function takeOverPatch(object: OwnedObject, live: LiveObject): object {
    const { manager, manifest } = object;
    const { resourceVersion, managedFields = [] } = live.metadata;
    const edited = editsOf(object, live).map(({ path }) => path);
    const isEdited = (path: readonly string[]): boolean => edited.some((each) => each.join() === path.join());
    const own = managedFields
        .filter((entry) => entry.manager === manager)
        .flatMap(({ fieldsV1 = {} }) => leavesOf(fieldsV1));
    const entries = [
        {
            manager,
            operation: manager === "kubeadm" ? "Update" : "Apply",
            apiVersion: manifest.apiVersion,
            fieldsType: "FieldsV1",
            fieldsV1: treeOf([...own, ...edited]),
        },
        ...managedFields
            .filter((entry) => entry.manager !== manager)
            .map(({ fieldsV1 = {}, ...entry }) => ({
                ...entry,
                fieldsV1: treeOf(leavesOf(fieldsV1).filter((path) => !isEdited(path))),
            })),
    ];
    return { metadata: { resourceVersion, managedFields: entries, annotations: { [repairingAnnotation]: "true" } } };
}

export function withoutAnnotations(...names: readonly string[]): object {
    return { metadata: { annotations: Object.fromEntries(names.map((name) => [name, null])) } };
}

function treeOf(paths: readonly (readonly string[])[]): Fields {
    const keys = new Set(paths.flatMap((path) => path.slice(0, 1)));
    const below = (key: string): Fields =>
        treeOf(paths.filter(([first]) => first === key).map((path) => path.slice(1)));
    return Object.fromEntries([...keys].map((key) => [key, below(key)]));
}
