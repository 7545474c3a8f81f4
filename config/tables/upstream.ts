import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultKubernetes, minorOf } from "../../base/kubernetes";
import { packageRoot } from "../../base/packageRoot";
import type { Kind } from "../values/kinds";
import { compareVersions } from "../values/version";
import type { ExtraArgsKey } from "./ownFlags";

/** One file for each Kubernetes minor, written by offline/generate-settings.sh. */
export const tablesFolder = join(packageRoot, "config", "tables", "generated");

/** The value type of each table: the kind of a flag or field (by config key), or the default of a feature gate. */
type Tables = Record<ExtraArgsKey | "kubeletExtraArgs" | "kubelet" | "kubeProxy", Kind> &
    Record<"gates" | "etcdGates", `${"" | "locked-"}${boolean}`>;

/** The lists of valid names. An entry of `gateDependencies` is "Gate:GateThatItNeeds". */
export type NameList =
    | "admissionPlugins"
    | "cipherSuites"
    | "controllers"
    | "corednsVersions"
    | "evictionSignals"
    | "gateDependencies"
    | "tlsVersions";

/** Lines of space-separated names, by table and group. */
type TableFile = Record<keyof Tables | "names", Record<string, string[]>>;

const files = new Map<string, TableFile>();

/** The flags, fields or feature gates of a Kubernetes version. Nested fields are written with dots. */
export function tableOf<Name extends keyof Tables>(name: Name, version: string): ReadonlyMap<string, Tables[Name]> {
    // The generator names the groups by these types.
    const groups = Object.entries(fileOf(version)[name]) as [Tables[Name], string[]][];
    return new Map(groups.flatMap(([group, lines]) => wordsIn(lines).map((word) => [word, group] as const)));
}

/** The valid names of one kind, such as admission plugins, in a Kubernetes version. */
export function namesOf(list: NameList, version: string): string[] {
    return wordsIn(fileOf(version).names[list] ?? []);
}

/** For a name that this version lacks, says which minor added or removed it. Returns the text that follows the name. */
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

/** The minors that have tables, oldest first. */
export function minorsWithTables(): string[] {
    return readdirSync(tablesFolder)
        .flatMap((file) => /^[\d.]+(?=\.json$)/.exec(file) ?? [])
        .sort(compareVersions);
}

/** Loads the tables of a version. Falls back to the default version's if it is unsupported, which `versionRules` reports. */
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
