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

/**
 * The fields that a patch changes, each with its new value. Removing a field counts as assigning null. An operation of a
 * JSON patch is listed under the top-level field of its path.
 */
export function assignmentsIn(patch: string): [field: string, value: unknown][] {
    return mapsIn(patch).flatMap((map): [string, unknown][] => {
        const field = /^\/([^/]+)/.exec(String(map.get("path")))?.[1];
        return field !== undefined && map.has("op")
            ? [[field, map.get("value") ?? null]]
            : map.items.map(({ key }) => [String(key), map.get(key) ?? null]);
    });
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
    return mapsIn(patch).map((map) => (path.test(String(map.get("path"))) ? map.get("value") : pick(map)));
}

/** The YAML maps of a patch at any depth. Aliases of scalars are resolved. */
function mapsIn(patch: string): YAMLMap[] {
    const maps: YAMLMap[] = [];
    for (const document of parseAllDocuments(patch)) {
        visit(document, {
            Alias: (_, alias) => {
                const target = alias.resolve(document);
                return isScalar(target) ? target : undefined;
            },
            Map: (_, map) => {
                maps.push(map);
            },
        });
    }
    return maps;
}

function isString(value: unknown): value is string {
    return typeof value === "string";
}
