import { isMap, parseAllDocuments } from "yaml";
import type { ClusterConfig } from "../clusterConfig";
import { messageOf } from "../values/readers";
import { parseVersion } from "../values/version";
import { patchImageProblem } from "./patchImages";

/** The patch targets that kubeadm supports. */
const patchTargets = [
    "kube-apiserver",
    "kube-controller-manager",
    "kube-scheduler",
    "etcd",
    "kubeletconfiguration",
    "corednsdeployment",
    "kubeproxydaemonset",
];
const patchFile = new RegExp(`^(${patchTargets.join("|")})[^.+/\\s]*(?:\\+(strategic|merge|json))?\\.(?:yaml|json)$`);

/** Checks that each patch has a file name that kubeadm recognises and content that parses. */
export function patchRules(config: ClusterConfig): string[] {
    const minor = parseVersion(config.kubernetesVersion)?.minor;
    return Object.entries(config.patches).flatMap(([file, content]) => {
        const [, target, type] = patchFile.exec(file) ?? [];
        if (target === undefined) {
            return [
                `patches: "${file}" must be named target[suffix][+strategic|+merge|+json].yaml or .json, ` +
                    `for example kube-apiserver0+strategic.yaml; targets are ${patchTargets.join(", ")}`,
            ];
        }
        if (target === "kubeproxydaemonset" && minor !== undefined && !patchesKubeProxy(config.kubernetesVersion)) {
            return [`patches: ${file} needs Kubernetes 1.37; kubeadm 1.${minor} does not patch kube-proxy`];
        }
        const problem =
            contentProblem(content, type === "json") ??
            patchImageProblem({ target, content }, config.kubernetesVersion);
        return problem === undefined ? [] : [`patches: ${file} ${problem}`];
    });
}

function contentProblem(content: string, isJsonPatch: boolean): string | undefined {
    try {
        const documents = parseAllDocuments(content);
        const [error] = documents.flatMap((document) => document.errors);
        if (error !== undefined) {
            return `does not parse: ${error.message.split("\n")[0] ?? ""}`;
        }
        if (isJsonPatch) {
            return documents.every((document) => isListOfOperations(document.toJS()))
                ? undefined
                : "is not a list of JSON patch operations; for example [{op: remove, path: /spec/priority}]";
        }
        return documents.length > 0 && documents.every((document) => isMap(document.contents))
            ? undefined
            : "is empty or not a map; provide a map of fields, " +
                  "or name the file like etcd+json.yaml if it is a JSON patch";
    } catch (error) {
        return `does not parse: ${messageOf(error)}`;
    }
}

/** Whether a value is a JSON Patch document (RFC 6902). */
function isListOfOperations(value: unknown): boolean {
    const operations = ["add", "remove", "replace", "move", "copy", "test"];
    return (
        Array.isArray(value) &&
        value.length > 0 &&
        value.every((each: unknown) => {
            const { op, path } = Object(each) as { readonly op?: unknown; readonly path?: unknown };
            return operations.some((known) => known === op) && typeof path === "string";
        })
    );
}

/** Whether this version of kubeadm applies patches to kube-proxy. */
export function patchesKubeProxy(kubernetesVersion: string): boolean {
    return (parseVersion(kubernetesVersion)?.minor ?? 0) >= 37;
}
