import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultKubernetes, minorOf } from "../../base/kubernetes";
import { packageRoot } from "../../base/packageRoot";
import type { Kind } from "../values/kinds";
import { compareVersions } from "../values/version";
import type { ExtraArgsKey } from "./ownFlags";

/** Holds the valid flags and fields of each Kubernetes minor version. Written by offline/generate-settings.sh. */
export const tablesFolder = join(packageRoot, "config", "tables", "generated");

/**
 * What `tableOf` returns for each name in a table:
 * - for a flag or config field, its data type, such as "int32";
 * - for a feature gate, its default, such as "true", or "locked-true" if the gate cannot be changed.
 */
type Tables = Record<ExtraArgsKey | "kubeletExtraArgs" | "kubelet" | "kubeProxy", Kind> &
    Record<"gates" | "etcdGates", `${"" | "locked-"}${boolean}`>;

/** The generated lists that `namesOf` can return. In `gateDependencies`, "A:B" means that feature gate A needs B. */
export type NameList =
    | "admissionPlugins"
    | "cipherSuites"
    | "controllers"
    | "corednsVersions"
    | "evictionSignals"
    | "gateDependencies"
    | "tlsVersions";

/**
 * The format of a file such as generated/1.36.json.
 * For example, `{gates: {true: ["A B", "C"]}}` means that the feature gates A, B and C default to true.
 * The names are separated by spaces, and split into several strings only to keep the lines short.
 */
type TableFile = Record<keyof Tables | "names", Record<string, string[]>>;

const files = new Map<string, TableFile>();

/** The flags, fields or feature gates of a Kubernetes version. Nested fields are written with dots. */
export function tableOf<Name extends keyof Tables>(name: Name, version: string): ReadonlyMap<string, Tables[Name]> {
    // The cast is safe because the JSON file is generated.
    const groups = Object.entries(fileOf(version)[name]) as [Tables[Name], string[]][];
    return new Map(groups.flatMap(([group, lines]) => wordsIn(lines).map((word) => [word, group] as const)));
}

/** Returns the names of one kind that a Kubernetes version knows, such as its admission plugins or cipher suites. */
export function namesOf(list: NameList, version: string): string[] {
    return wordsIn(fileOf(version).names[list] ?? []);
}

/**
 * Explains why a flag, field or feature gate is missing from Kubernetes `version`: it was added later, or has been
 * removed. Returns text for the caller to append to `name`, such as " was removed after Kubernetes 1.35; leave it out".
 */
export function otherVersionProblem(table: keyof Tables, name: string, version: string): string | undefined {
    const all = minorsWithTables();
    const having = all.filter((minor) => tableOf(table, minor).has(name));
    const later = having.find((minor) => compareVersions(minor, version) > 0);
    if (later !== undefined) {
        return ` needs Kubernetes ${later}, and this cluster has ${version}`;
    }
    const last = having.at(-1);
    return last === undefined ? undefined : ` was removed after Kubernetes ${last}; leave it out`;
}

/** The Kubernetes minor versions that have a file in config/tables/generated, oldest first. */
export function minorsWithTables(): string[] {
    return readdirSync(tablesFolder)
        .flatMap((file) => /^[\d.]+(?=\.json$)/.exec(file) ?? [])
        .sort(compareVersions);
}

/**
 * Loads generated/1.N.json for a Kubernetes version. If the version is unsupported, falls back to the default version;
 * `versionRules` reports the error.
 */
function fileOf(version: string): TableFile {
    let file = files.get(version);
    if (file === undefined) {
        const minor = minorsWithTables().find((each) => each === minorOf(version)) ?? minorOf(defaultKubernetes);
        file = JSON.parse(readFileSync(join(tablesFolder, `${minor}.json`), "utf8")) as TableFile;
        files.set(version, file);
    }
    return file;
}

function wordsIn(lines: readonly string[]): string[] {
    return lines.flatMap((line) => line.split(" "));
}
