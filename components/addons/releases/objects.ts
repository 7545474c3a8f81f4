import { type Document, parseAllDocuments, type Scalar, visit } from "yaml";
import { describeYamlError, withUnixLineEnds } from "../../../base/yamlInput";
import { numberOf } from "../../../config/misread";

export interface KubernetesObject {
    readonly apiVersion: string;
    readonly kind: string;
    readonly metadata: {
        readonly name: string;
        readonly namespace?: string | undefined;
        readonly labels?: Readonly<Record<string, string>>;
        readonly annotations?: Readonly<Record<string, string>>;
        readonly generation?: number;
        readonly creationTimestamp?: string;
        readonly managedFields?: readonly { readonly manager: string; readonly fieldsV1?: object }[];
    };
    readonly data?: Readonly<Record<string, string>>;
    readonly [field: string]: unknown;
}

export const crdKind = "CustomResourceDefinition";

/** Parses YAML or JSON as kubectl does. Errors never quote the text, which may contain secrets. */
export function parseObjects(given: string): KubernetesObject[] {
    const text = withUnixLineEnds(given);
    const documents = parseAllDocuments(text, {
        schema: "failsafe",
        merge: true,
        uniqueKeys: false,
        logLevel: "silent",
    });
    return documents.flatMap((document, index) => {
        const [error] = document.errors;
        if (error !== undefined) {
            throw new Error(describeYamlError(text, error).replace(/(:| \\).*(?= at line \d)/, ""));
        }
        return objectsIn(valueOf(document), `document ${index + 1}`);
    });
}

function valueOf(document: Document): unknown {
    visit(document, {
        Scalar(position, scalar) {
            if (
                position !== "key" &&
                scalar.type === "PLAIN" &&
                (scalar.tag === undefined || /:(int|float|bool|null)$/.test(scalar.tag))
            ) {
                delete scalar.tag;
                scalar.value = plainValue(scalar);
            }
        },
    });
    try {
        return document.toJS({ maxAliasCount: 10_000 });
    } catch {
        throw new Error("a YAML alias cannot be resolved; if a value begins with *, put it in quotes");
    }
}

/** Follows Go's YAML parser: `yes` is true and 0644 is octal, but dates and times stay strings. */
function plainValue(scalar: Scalar): unknown {
    const text = String(scalar.value);
    if (/^(|~|null|Null|NULL)$/.test(text)) {
        return null;
    }
    if (/^([YyNn]|[Yy]es|YES|[Nn]o|NO|[Tt]rue|TRUE|[Ff]alse|FALSE|[Oo]n|ON|[Oo]ff|OFF)$/.test(text)) {
        return /^(y|t|on)/i.test(text);
    }
    const number = numberOf(scalar);
    return number === undefined ? text : Number(number);
}

function objectsIn(value: unknown, position: string): KubernetesObject[] {
    if (value === null) {
        return [];
    }
    const { apiVersion, kind, metadata, items } = value as Partial<KubernetesObject>;
    if (String(kind).endsWith("List") && (items === null || Array.isArray(items))) {
        return (items ?? []).flatMap((item, index) => objectsIn(item, `item ${index + 1} of ${position}`));
    }
    const [missing] =
        Object.entries({ apiVersion, kind, "metadata.name": metadata?.name }).find(
            ([, field]) => typeof field !== "string" || field === "",
        ) ?? [];
    if (missing !== undefined) {
        throw new Error(`${position} is not a Kubernetes object: ${missing} is missing, or is not a string`);
    }
    return [value as KubernetesObject];
}

/** An object's kind and API group, without the version, such as "Deployment.apps". */
export function groupKind({ apiVersion, kind }: Pick<KubernetesObject, "apiVersion" | "kind">): string {
    return `${kind}.${apiVersion.replace(/\/?[^/]*$/, "")}`;
}

export function idOf(object: KubernetesObject): string {
    return `${groupKind(object)} ${object.metadata.namespace ?? ""} ${object.metadata.name}`;
}

/** An object's display name, such as "Deployment kube-system/coredns". */
export function titleOf({ kind, metadata: { namespace, name } }: Pick<KubernetesObject, "kind" | "metadata">): string {
    return `${kind} ${namespace === undefined ? "" : `${namespace}/`}${name}`;
}

/** Returns a copy of the object with only its apiVersion, kind, name and namespace. */
export function referenceTo({ apiVersion, kind, metadata: { namespace, name } }: KubernetesObject): KubernetesObject {
    return { apiVersion, kind, metadata: namespace === undefined ? { name } : { name, namespace } };
}

export function without(objects: readonly KubernetesObject[], others: readonly KubernetesObject[]): KubernetesObject[] {
    const ids = new Set(others.map(idOf));
    return objects.filter((object) => !ids.has(idOf(object)));
}

export function namespaceObject(name: string): KubernetesObject {
    return { apiVersion: "v1", kind: "Namespace", metadata: { name } };
}
