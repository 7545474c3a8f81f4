import type { PinnedFile } from "../../base/addonSoftware";
import { isDnsLabel, maskCredentials } from "../../base/names";
import { imageName } from "./imageName";
import { type FieldsOf, objectOf, refine } from "./objects";
import {
    anyMap,
    isMap,
    type Json,
    listOf,
    quoted,
    readEach,
    type Reader,
    readItem,
    text,
    textList,
    trueOrFalse,
    url,
    wholeNumber,
    withExample,
    withShape,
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

type Kind = "chart" | "manifest";

export const charts = entries(
    "chart",
    objectOf("a chart has", { ...commonFields("chart"), values: withExample(anyMap, "{replicaCount: 2}") }),
);
export const manifests = entries(
    "manifest",
    objectOf("a manifest has", { ...commonFields("manifest"), yaml: withExample(text, '"yaml: |" above the lines') }),
);

type Fields = FieldsOf<ReturnType<typeof commonFields> & { values: typeof anyMap; yaml: typeof text }>;

function commonFields(kind: Kind) {
    return {
        name: (value: Json) => label(value, longestName),
        url: (value: Json) => downloadPath(value, kind),
        sha256: checksum,
        file: word,
        namespace: (value: Json) => label(value, 63),
        after: withExample(textList, "[cert-manager]"),
        images: withExample((value) => readEach(textList(value), imageName), "[ghcr.io/example/app:v1.2.3]"),
        wait: trueOrFalse,
        timeoutSeconds: timeout,
        forceConflicts: trueOrFalse,
    };
}

function entries(kind: Kind, readFields: Reader<Fields>): Reader<readonly AddonEntry[]> {
    const read = refine(readFields, (fields) => entry(kind, fields));
    return listOf(
        withShape(read.shape, (value) => {
            const name = isMap(value) ? (value["name"] ?? undefined) : undefined;
            if (name === undefined) {
                throw new Error(`an entry has no name; add one, as in {name: flux, url: "https://…", sha256: …}`);
            }
            return readItem(typeof name === "string" && isDnsLabel(name) ? name : quoted(name), value, read);
        }),
    );
}

function entry(kind: Kind, fields: Fields): AddonEntry {
    return {
        name: fields.name ?? "",
        source: sourceOf(kind, fields),
        namespace: fields.namespace ?? "default",
        values: fields.values ?? {},
        after: fields.after ?? [],
        images: fields.images ?? [],
        wait: fields.wait ?? true,
        timeoutSeconds: fields.timeoutSeconds ?? defaultTimeoutSeconds,
        forceConflicts: fields.forceConflicts ?? false,
    };
}

function timeout(value: Json): number {
    if (wholeNumber(value) === 0) {
        throw new Error("0 is too short; use 1 or more, or wait: false");
    }
    return wholeNumber(value);
}

function sourceOf(kind: Kind, fields: Fields): EntrySource {
    const choices = kind === "chart" ? ["url", "file"] : ["url", "file", "yaml"];
    if (choices.filter((field) => field in fields).length !== 1) {
        throw new Error(`set exactly one of ${choices.join(", ")}`);
    }
    const { url: path, sha256, file, yaml = "" } = fields;
    if (path !== undefined) {
        if (sha256 === undefined) {
            throw new Error(`sha256 is missing; get it with: curl -fsSL https://${path} | shasum -a 256`);
        }
        return { download: { path, sha256 } };
    }
    if (sha256 !== undefined) {
        throw new Error("sha256 can only be used together with url; remove sha256");
    }
    return file === undefined ? { yaml } : { file };
}

/** Validates a download URL, and returns it as HOST/PATH. A download mirror stores the file under that path. */
function downloadPath(value: Json, kind: Kind): string {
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
