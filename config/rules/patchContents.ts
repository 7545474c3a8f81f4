import { isScalar, parseAllDocuments, visit, type YAMLMap } from "yaml";
import type { ClusterConfig } from "../clusterConfig";

/** The contents of the kubeadm patches for one target, such as "kube-apiserver". */
export function patchesOf(target: string, patches: ClusterConfig["patches"]): string[] {
    return Object.entries(patches).flatMap(([file, text]) => (file.startsWith(target) ? [text] : []));
}

/** The container paths at which a patch mounts volumes. */
export function mountPathsIn(patch: string): string[] {
    return collect(patch, /\/mountPath$/, (map) => map.get("mountPath")).filter(isString);
}

/** The images that a patch sets for the pod's main container. */
export function imagesIn(patch: string, container: string): string[] {
    return collect(patch, /\/containers\/0\/image$/, (map) =>
        map.get("name") === container ? map.get("image") : undefined,
    ).filter(isString);
}

/** The values that a patch assigns to a field. Removing the field counts as assigning null. */
export function valuesIn(patch: string, field: string): unknown[] {
    return collect(patch, new RegExp(`/${field}$`), (map) => (map.has(field) ? (map.get(field) ?? null) : undefined));
}

/** Whether a patch sets or removes a top-level field, or anything below it. */
export function changesField(patch: string, field: string): boolean {
    return collect(patch, new RegExp(`^/${field}(/|$)`), (map) => (map.has(field) ? true : undefined)).length > 0;
}

/** Whether a value in a patch contains a command-line flag. Comments do not count. */
export function setsFlags(patch: string): boolean {
    return parseAllDocuments(patch).some((document) => /--[a-z]/.test(JSON.stringify(document.contents)));
}

/**
 * Collects values from a patch. For a merge patch, calls `pick` on each YAML map. For a JSON patch, takes the
 * value of each operation whose path matches `path`.
 */
function collect(patch: string, path: RegExp, pick: (map: YAMLMap) => unknown): unknown[] {
    const found: unknown[] = [];
    for (const document of parseAllDocuments(patch)) {
        visit(document, {
            Alias: (_, alias) => {
                const target = alias.resolve(document);
                return isScalar(target) ? target : undefined;
            },
        });
        visit(document, {
            Map: (_, map) => {
                found.push(path.test(String(map.get("path"))) ? (map.get("value") ?? null) : pick(map));
            },
        });
    }
    return found.filter((value) => value !== undefined);
}

function isString(value: unknown): value is string {
    return typeof value === "string";
}
