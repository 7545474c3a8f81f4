import { parseAllDocuments, type Tags, visit } from "yaml";
import { describeYamlError, withUnixLineEnds } from "../../../base/yamlInput";
import { isMap, type Json } from "../../../config/values/readers";

/** One YAML document of an imported kubeadm configuration, such as the ClusterConfiguration. */
export interface SourceDocument {
    readonly kind: string;
    /** All fields except `apiVersion` and `kind`. */
    readonly fields: Readonly<Record<string, Json>>;
}

const kubeadmVersions = ["kubeadm.k8s.io/v1beta3", "kubeadm.k8s.io/v1beta4"];
const apiVersions: ReadonlyMap<string, readonly string[]> = new Map([
    ["ClusterConfiguration", kubeadmVersions],
    ["InitConfiguration", kubeadmVersions],
    ["JoinConfiguration", kubeadmVersions],
    ["KubeletConfiguration", ["kubelet.config.k8s.io/v1beta1"]],
    ["KubeProxyConfiguration", ["kubeproxy.config.k8s.io/v1alpha1"]],
]);

/** The keys under which kubeadm stores its documents in the ConfigMaps of a running cluster. */
const configMapKeys = ["ClusterConfiguration", "kubelet", "config.conf"];

/** Parses a kubeadm configuration file, or the ConfigMaps of a running cluster. Throws if it is neither. */
export function parseDocuments(text: string): SourceDocument[] {
    const documents = parseYaml(text).flatMap(unwrap);
    if (!documents.some(({ kind }) => apiVersions.has(kind))) {
        throw new Error(`has no YAML document of any supported kind: ${[...apiVersions.keys()].join(", ")}`);
    }
    return documents;
}

/** Parses YAML 1.1 as Kubernetes does: values that look like timestamps or base-60 numbers stay strings. */
function parseYaml(given: string): Json[] {
    const text = withUnixLineEnds(given);
    const customTags = (tags: Tags): Tags =>
        tags.filter((each) => typeof each === "string" || (each.format !== "TIME" && !each.tag.endsWith("timestamp")));
    return parseAllDocuments(text, { version: "1.1", customTags, logLevel: "error" }).map((document) => {
        const [error] = document.errors;
        if (error !== undefined) {
            throw new Error(describeYamlError(text, error));
        }
        visit(document, {
            Scalar: (_, node) => {
                // Keep very large numbers, such as numeric ids, as strings, because JavaScript would round them.
                if (typeof node.value === "number" && !(Math.abs(node.value) <= Number.MAX_SAFE_INTEGER)) {
                    node.value = node.source;
                }
            },
        });
        return document.toJS() as Json;
    });
}

function unwrap(document: Json): SourceDocument[] {
    if (document === null) {
        return [];
    }
    const { apiVersion, kind, ...fields } = isMap(document) ? document : {};
    if (typeof kind !== "string" || typeof apiVersion !== "string") {
        throw new Error("has a document without apiVersion or kind; expected a file for kubeadm init --config");
    }
    const { items, data = null } = fields;
    if (kind === "List" && Array.isArray(items)) {
        return items.flatMap(unwrap);
    }
    const embedded = kind === "ConfigMap" && isMap(data) ? configMapKeys.map((key) => data[key]) : [];
    const texts = embedded.filter((each) => typeof each === "string");
    if (texts.length > 0) {
        return texts.flatMap(parseYaml).flatMap(unwrap);
    }
    const allowed = apiVersions.get(kind);
    if (allowed?.includes(apiVersion) === false) {
        const hint = allowed === kubeadmVersions ? "; convert older files with kubeadm config migrate" : "";
        throw new Error(`${kind} has apiVersion ${apiVersion}; use ${allowed.join(" or ")}${hint}`);
    }
    return [{ kind, fields }];
}
