/* Finds manual edits from an object's managedFields, in which the API server records who last wrote each field. */
import type { OwnedObject } from "../stack/ownedObjects";

/** A tree of field names in the FieldsV1 format. */
export interface Fields {
    readonly [name: string]: Fields;
}

export interface ManagedFields {
    readonly manager: string;
    readonly subresource?: string;
    readonly fieldsV1?: Fields;
}

/** The fields of an API object that the health checks use. */
export interface LiveObject {
    readonly metadata: {
        readonly resourceVersion?: string;
        readonly annotations?: Readonly<Record<string, string>>;
        readonly managedFields?: readonly ManagedFields[];
    };
    readonly data?: Readonly<Record<string, string>>;
    readonly spec?: {
        readonly replicas?: number;
        readonly minAvailable?: number | string;
        readonly selector?: unknown;
        readonly service?: { readonly namespace: string; readonly name: string };
    };
    readonly items?: readonly LiveObject[];
}

export interface Edit {
    readonly manager: string;
    /** The path to the edited field as FieldsV1 keys, such as ["f:spec", "f:replicas"]. */
    readonly path: readonly string[];
}

/**
 * Marks an object whose repair is unfinished. Manual edits are detected through managedFields, which a repair resets
 * first. Without this annotation, an interrupted repair would hide the edits.
 */
export const repairingAnnotation = "pulumi-kubeadm/repairing";

const content = /^(spec|data|rules|subjects)\b/;
/** Changes to these fields are not drift. For example, `kubectl rollout restart` annotates the pod template. */
const unmanaged = /^(spec\.template\.metadata\.annotations|spec\.trafficDistribution|data\.jws-kubeconfig)/;

/** The fields that were changed or added by a field manager other than the one that created the object. */
export function editsOf(
    { manager: own, allowsEdits }: OwnedObject,
    { metadata: { managedFields = [] } }: LiveObject,
): Edit[] {
    // Scaling CoreDNS is not drift, because kubeadm preserves its replica count.
    const isManaged = (name: string): boolean =>
        content.test(name) && !unmanaged.test(name) && !(own === "kubeadm" && name === "spec.replicas");
    // Two managers share a field only while they agree on its value, as when an edit was copied to the configuration.
    const isShared = (path: readonly string[]): boolean =>
        managedFields.some(({ manager, fieldsV1 }) => manager === own && hasField(fieldsV1, path));
    return managedFields
        .filter(({ manager }) => manager !== own && allowsEdits !== true)
        .flatMap(({ manager, fieldsV1 = {} }) => leavesOf(fieldsV1).map((path) => ({ manager, path })))
        .filter(({ path }) => isManaged(fieldName(path)) && !isShared(path));
}

/** Whether a FieldsV1 tree contains a path. The key "." stands for the enclosing map or list item. */
function hasField(fields: Fields | undefined, [key = ".", ...rest]: readonly string[]): boolean {
    return fields !== undefined && (key === "." || hasField(fields[key], rest));
}

/** Formats the path of an edit, as in `spec.containers[coredns].image`. */
export function fieldName(path: readonly string[]): string {
    const parts = path.map((key) => {
        if (key.startsWith("k:")) {
            return `[${Object.values(JSON.parse(key.slice(2)) as object).join(",")}]`;
        }
        return key.startsWith("f:") ? `.${key.slice(2)}` : "";
    });
    return parts.join("").slice(1);
}

/**
 * The fields of the manifest that the live object lacks. `editsOf` cannot find these, because removing a field leaves
 * no trace in managedFields.
 */
export function removedFields({ manifest }: OwnedObject, live: LiveObject): string[] {
    return absent(manifest, live, "").map((name) => name.slice(1));
}

function absent(wanted: unknown, live: unknown, path: string): string[] {
    if (typeof wanted !== "object" || wanted === null) {
        // Do not report false, 0 or "" as removed, because the API server omits these values.
        return Boolean(wanted) && live === undefined ? [path] : [];
    }
    if (live === undefined || live === null) {
        return Object.keys(wanted).length === 0 ? [] : [path];
    }
    if (!Array.isArray(wanted)) {
        return Object.entries(wanted).flatMap(([key, value]) =>
            absent(value, Reflect.get(live, key), `${path}.${key}`),
        );
    }
    const named = (list: unknown, name: string): unknown =>
        (list as readonly { name?: string }[]).find((item) => item.name === name);
    return (wanted as readonly { name?: string }[]).flatMap(({ name }) =>
        name === undefined ? [] : absent(named(wanted, name), named(live, name), `${path}[${name}]`),
    );
}

/** The path of every leaf in a FieldsV1 tree. */
export function leavesOf(fields: Fields): string[][] {
    return Object.entries(fields).flatMap(([key, below]) =>
        Object.keys(below).length === 0 ? [[key]] : leavesOf(below).map((path) => [key, ...path]),
    );
}
