import type { PinnedFile } from "../../base/addonSoftware";
import { isDnsLabel, maskCredentials } from "../../base/names";
import { imageName } from "./imageName";
import {
    anyMap,
    isMap,
    type Json,
    listOf,
    mapWith,
    optionalField,
    quoted,
    type Reader,
    readItem,
    text,
    textList,
    trueOrFalse,
    url,
    wholeNumber,
    word,
} from "./readers";

/** Where a chart or a manifest comes from. */
export type EntrySource = { readonly download: PinnedFile } | { readonly file: string } | { readonly yaml: string };

/** An entry of `charts` or `manifests`. */
export interface AddonEntry {
    readonly name: string;
    readonly source: EntrySource;
    readonly namespace: string;
    /** The chart's Helm values; empty for a manifest. */
    readonly values: Readonly<Record<string, Json>>;
    readonly after: readonly string[];
    readonly images: readonly string[];
    readonly wait: boolean;
    readonly timeoutSeconds: number;
    readonly forceConflicts: boolean;
}

const defaultTimeoutSeconds = 600;
/** Helm's limit for the name of a release. */
const longestName = 53;
const commonFields = [
    "name",
    "url",
    "sha256",
    "file",
    "namespace",
    "after",
    "images",
    "wait",
    "timeoutSeconds",
    "forceConflicts",
];

export const charts = entries("chart", [...commonFields, "values"]);
export const manifests = entries("manifest", [...commonFields, "yaml"]);

function entries(kind: "chart" | "manifest", known: readonly string[]): Reader<readonly AddonEntry[]> {
    return listOf((value) => {
        const given = isMap(value) ? (value["name"] ?? undefined) : undefined;
        if (given === undefined) {
            throw new Error(`an entry has no name; add one, as in {name: flux, url: "https://…", sha256: …}`);
        }
        const name = readItem("name", given, (each) => label(each, longestName));
        return readItem(name, value, (each) => entry(name, kind, mapWith(`a ${kind} has`, known, each)));
    });
}

function entry(name: string, kind: "chart" | "manifest", fields: Readonly<Record<string, Json>>): AddonEntry {
    const timeoutSeconds = optionalField(fields, "timeoutSeconds", wholeNumber) ?? defaultTimeoutSeconds;
    if (timeoutSeconds === 0) {
        throw new Error("timeoutSeconds: 0 is too short; use 1 or more, or wait: false");
    }
    return {
        name,
        source: sourceOf(kind, fields),
        namespace: optionalField(fields, "namespace", (each) => label(each, 63)) ?? "default",
        values: optionalField(fields, "values", anyMap) ?? {},
        after: optionalField(fields, "after", textList) ?? [],
        images: optionalField(fields, "images", (each) => textList(each).map(imageName)) ?? [],
        wait: optionalField(fields, "wait", trueOrFalse) ?? true,
        timeoutSeconds,
        forceConflicts: optionalField(fields, "forceConflicts", trueOrFalse) ?? false,
    };
}

function sourceOf(kind: "chart" | "manifest", fields: Readonly<Record<string, Json>>): EntrySource {
    const choices = kind === "chart" ? ["url", "file"] : ["url", "file", "yaml"];
    if (choices.filter((field) => field in fields).length !== 1) {
        throw new Error(`set exactly one of ${choices.join(", ")}`);
    }
    const path = optionalField(fields, "url", (each) => downloadPath(each, kind));
    const sha256 = optionalField(fields, "sha256", checksum);
    if (path !== undefined) {
        if (sha256 === undefined) {
            throw new Error(`sha256 is missing; get it with: curl -fsSL https://${path} | shasum -a 256`);
        }
        return { download: { path, sha256 } };
    }
    if (sha256 !== undefined) {
        throw new Error("sha256 can only be used together with url; remove sha256");
    }
    const file = optionalField(fields, "file", word);
    return file === undefined ? { yaml: optionalField(fields, "yaml", text) ?? "" } : { file };
}

/** Validates a download URL, and returns it as HOST/PATH. A download mirror stores the file under that path. */
function downloadPath(value: Json, kind: "chart" | "manifest"): string {
    const given = url(value);
    const shown = quoted(maskCredentials(given).replace(/\?.*/, "?…"));
    if (given.startsWith("oci://")) {
        throw new Error(`${shown} is in an OCI registry; fetch it with helm pull, and set "file" instead of "url"`);
    }
    if (!/^https:\/\/\w[\w.-]*(:\d+)?(\/(?!\.\.?(\/|$))[\w.~+%=,@-]+)+$/.test(given)) {
        throw new Error(
            `${shown} must be the https:// URL of a file, without credentials or a query; for other sources, set "file" instead of "url"`,
        );
    }
    if (kind === "chart" && !/\.(tgz|tar\.gz)$/.test(given)) {
        throw new Error(
            `${shown} is not a chart archive (.tgz); copy the archive's URL and digest from the Helm repo's index.yaml`,
        );
    }
    return given.slice("https://".length);
}

/** Parses a SHA-256 checksum. Also accepts the prefix "sha256:", or a line of sha256sum output. */
function checksum(value: Json): string {
    const [, digits] = /^(?:sha256:)?([0-9a-f]{64})(?:\s.*)?$/.exec(word(value).toLowerCase()) ?? [];
    if (digits === undefined) {
        throw new Error(`${quoted(value)} is not 64 hexadecimal digits`);
    }
    return digits;
}

function label(value: Json, longest: number): string {
    const given = word(value);
    if (!isDnsLabel(given) || given.length > longest) {
        throw new Error(`${quoted(value)} is not valid; use up to ${longest} lower-case letters, digits and "-"`);
    }
    return given;
}

/** Parses a map of the form {ADDON: {NAME: VALUE}}. Errors never include the secret values. */
export const addonSecrets: Reader<Readonly<Record<string, Readonly<Record<string, Json>>>>> = (value) => {
    try {
        return Object.fromEntries(Object.entries(anyMap(value)).map(([name, secrets]) => [name, anyMap(secrets)]));
    } catch {
        throw new Error(
            "must have the form {ADDON: {NAME: VALUE}}; set each value with npm run pulumi -- config set --secret --path addonSecrets.ADDON.NAME",
        );
    }
};
