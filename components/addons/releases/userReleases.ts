import { readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { repeated } from "../../../base/names";
import { throwAll } from "../../../base/problems";
import { orderedEntries } from "../../../config/addons";
import type { ClusterConfig } from "../../../config/clusterConfig";
import type { AddonEntry } from "../../../config/values/addonEntries";
import { messageOf } from "../../../config/values/readers";
import { idOf, type KubernetesObject, parseObjects, titleOf } from "./objects";
import type { Release } from "./release";
import { refuseUnusedSecrets } from "./render";

export type UserRelease = Release & Pick<AddonEntry, "after">;

/** The `kind` of the placeholder object that a preview uses when a manifest's content is not known yet. */
export const unknownKind = "Unknown";

const largestFileMebibytes = 32;

/**
 * Loads the entries of the config keys `manifests` and `charts`, including their files, in installation order. Throws a
 * single error that lists all problems.
 */
export function userReleases(config: ClusterConfig): UserRelease[] {
    const problems: string[] = [];
    const releases = orderedEntries(config).flatMap((entry) => {
        const key = config.charts?.includes(entry) ? "charts" : "manifests";
        try {
            return [releaseOf(key, entry, new Map(Object.entries(config.addonSecrets ?? {})).get(entry.name) ?? {})];
        } catch (error) {
            const source = "file" in entry.source ? entry.source.file : "yaml";
            problems.push(`${key}: ${entry.name}: ${source}: ${messageOf(error)}`);
            return [];
        }
    });
    throwAll("the configuration", problems);
    return releases;
}

function releaseOf(key: "charts" | "manifests", entry: AddonEntry, secrets: Release["secrets"]): UserRelease {
    const { name, namespace, wait, timeoutSeconds, forceConflicts, after, source, values } = entry;
    const common = { name, namespace, wait, timeoutSeconds, forceConflicts, after, secrets };
    if ("download" in source) {
        return key === "charts"
            ? { ...common, kind: "chart", chart: source, values: [values] }
            : { ...common, kind: "manifests", downloads: [source.download], objects: [] };
    }
    const content = "file" in source ? readSource(source.file, key) : Buffer.from(source.yaml);
    if (key === "manifests") {
        const objects = objectsOf(content);
        if (!objects.some(({ kind }) => kind === unknownKind)) {
            refuseUnusedSecrets(objects, secrets);
        }
        return { ...common, kind: "manifests", downloads: [], objects };
    }
    if (content.toString("hex", 0, 2) !== "1f8b") {
        throw new Error("is not a chart archive (.tgz); create one with helm pull or helm package");
    }
    return { ...common, kind: "chart", chart: { base64: content.toString("base64") }, values: [values] };
}

function readSource(file: string, key: "charts" | "manifests"): Buffer {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats === undefined) {
        throw new Error(`${resolve(file)} does not exist; use an absolute path, or one relative to the project folder`);
    }
    if (!stats.isFile()) {
        throw new Error(
            `is not a file; convert a folder to a file with ${key === "charts" ? "helm package" : "kubectl kustomize"}`,
        );
    }
    if (stats.size > largestFileMebibytes * 1024 ** 2) {
        throw new Error(`is larger than ${largestFileMebibytes} MiB; split it into several entries`);
    }
    return readFileSync(file);
}

function objectsOf(content: Buffer): KubernetesObject[] {
    const objects = parseObjects(decode(content));
    if (objects.length === 0) {
        throw new Error("has no objects; to delete the objects applied earlier, remove the entry");
    }
    const [id] = repeated(objects.map(idOf));
    const duplicate = objects.find((object) => idOf(object) === id);
    if (duplicate !== undefined) {
        throw new Error(`has ${titleOf(duplicate)} twice; remove one`);
    }
    return objects;
}

/** Decodes UTF-8 or UTF-16 text. Windows PowerShell writes UTF-16 when output is redirected to a file. */
function decode(content: Buffer): string {
    const encodings: Readonly<Record<string, string>> = { fffe: "utf-16le", feff: "utf-16be" };
    try {
        return new TextDecoder(encodings[content.toString("hex", 0, 2)] ?? "utf-8", { fatal: true }).decode(content);
    } catch {
        throw new Error("is not UTF-8 text; save the file as UTF-8");
    }
}
