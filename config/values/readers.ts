import { isObject } from "../../base/isObject";

/** A YAML or JSON value. */
export type Json = string | number | boolean | null | readonly Json[] | { readonly [key: string]: Json };

/** A component's flags, named without leading dashes. A flag with a list value is passed once per item. */
export type ExtraArgs = Readonly<Record<string, string | readonly string[]>>;

export type Labels = Readonly<Record<string, string>>;

/** Parses a raw config value into a typed value, or throws an error that explains why it is invalid. */
export type Reader<T> = ((value: Json) => T) & { readonly shape?: Shape | undefined };

/** What a reader accepts, for stack.schema.json: an enum, a list, a map, or a map with known fields. */
export type Shape =
    | { readonly words: readonly string[] }
    | { readonly items: Reader<unknown> }
    | { readonly values: Reader<unknown> }
    | { readonly fields: Readonly<Record<string, Reader<unknown>>> };

export function withShape<T>(shape: Shape | undefined, read: (value: Json) => T): Reader<T> {
    return Object.assign(read, { shape });
}

/** Adds an example to the errors about a value of the wrong form, unless an inner reader has added its own. */
export function withExample<T>(read: Reader<T>, example: string): Reader<T> {
    return withShape(read.shape, (value) =>
        rewordErrors(
            () => read(value),
            (problem) =>
                / is not (a map|a list|text)$/.test(problem) ? `${problem}; for example ${example}` : problem,
        ),
    );
}

/** Converts a string, number or boolean to a string. Rejects lists, maps and null. */
export function text(value: Json): string {
    if (typeof value === "object") {
        throw new Error(`${show(value)} is not text`);
    }
    // Detect an unquoted date: YAML parses it as a timestamp, which Pulumi passes on in this format.
    if (/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\S* \+0000 UTC$/.test(String(value))) {
        throw new Error(`YAML parses the value as a timestamp, ${String(value)}; write it in quotes`);
    }
    return String(value);
}

/** Parses a string and trims surrounding whitespace. */
export function word(value: Json): string {
    return text(value).trim();
}

/**
 * Parses a DNS name or IP address with an optional port. Lower-cases names and strips a trailing dot, as Kubernetes
 * requires.
 */
export function host(value: Json): string {
    const given = word(value);
    const isIPv6 = given.split(":").length > 2;
    return isIPv6 ? given : given.toLowerCase().replace(/\.(?=$|:\d+$)/, "");
}

/** Parses a URL. Its scheme is case-insensitive. */
export function url(value: Json): string {
    return word(value).replace(/^[a-z]+(?=:\/\/)/i, (scheme) => scheme.toLowerCase());
}

/** Parses an integer from 0 to 99999, which is enough for machine counts and ports. */
export function wholeNumber(value: Json): number {
    if (!/^\d{1,5}$/.test(word(value))) {
        throw new Error(`${show(value)} is not a whole number from 0 to 99999`);
    }
    return Number(value);
}

export function trueOrFalse(value: Json): boolean {
    const given = word(value).toLowerCase();
    if (given !== "true" && given !== "false") {
        throw new Error(`${show(value)} is neither true nor false`);
    }
    return given === "true";
}

/** Parses an enum. `refused` maps known but unsupported values to their own error messages. */
export function oneOf<const T extends string>(
    words: readonly T[],
    refused: Readonly<Record<string, string>> = {},
): Reader<T> {
    return withShape({ words }, (value) => {
        const given = word(value).toLowerCase();
        const found = words.find((each) => each.toLowerCase() === given);
        if (found === undefined) {
            const reason = new Map(Object.entries(refused)).get(given) ?? `is not known; use ${words.join(" or ")}`;
            throw new Error(`${show(value)} ${reason}`);
        }
        return found;
    });
}

/** Parses a list, using `read` for each item. */
export function listOf<T>(read: Reader<T>): Reader<readonly T[]> {
    return withShape({ items: read }, (value) => {
        const list = parsed(value);
        if (!isList(list)) {
            throw new Error(`${show(value)} is not a list`);
        }
        return readEach(list, read);
    });
}

/** Parses a list of strings, or one comma-separated string. */
export const textList = listOrCommaSeparated(word);

/** Parses a list of taints into "key=value:Effect" strings. Also accepts Kubernetes' {key, value, effect} objects. */
export const taintList = listOrCommaSeparated((value) => {
    if (!isMap(value)) {
        return word(value);
    }
    const { key = "", value: its = "", effect = "" } = mapWith("a taint has", ["key", "value", "effect"], value);
    return `${word(key)}${its === "" ? "" : `=${word(its)}`}:${word(effect)}`;
});

function listOrCommaSeparated(read: Reader<string>): Reader<readonly string[]> {
    return (value) => {
        const given = parsed(value);
        return typeof given === "string" && !/^\s*[[{]/.test(given) ? given.split(",").map(word) : listOf(read)(given);
    };
}

/** Parses a map of strings. */
export const textMap = mapOf(text);

/** Parses a map of labels. A null value becomes an empty string. */
export const labelMap = mapOf((value) => (value === null ? "" : text(value)));

/**
 * Flags whose value is a comma-separated list. Spaces are stripped from these values, because Kubernetes would read
 * "Node, RBAC" as "Node" and " RBAC".
 */
const nameListFlags = [
    "authorization-mode",
    "controllers",
    "disable-admission-plugins",
    "enable-admission-plugins",
    "tls-cipher-suites",
];

/** Parses a map of flags; a list value repeats the flag. Also accepts kubeadm's list of {name, value}. */
export const extraArgs: Reader<ExtraArgs> = (value) => {
    const given = parsed(value);
    const flags = mapOf((each) => (isList(each) ? each.map(text) : flagText(each)))(
        isList(given) ? byName("a flag has", given) : given,
    );
    const withoutSpaces = (each: string): string => each.trim().replace(/\s*,\s*/g, ",");
    return Object.fromEntries(
        Object.entries(flags).map(([flag, its]) => {
            if (!nameListFlags.includes(flag)) {
                return [flag, its];
            }
            return [flag, typeof its === "string" ? withoutSpaces(its) : its.map(withoutSpaces)];
        }),
    );
};

/** Parses environment variables from a map or from kubeadm's list of {name, value}. The last duplicate wins. */
export const envMap: Reader<Readonly<Record<string, string>>> = (value) =>
    isList(value)
        ? mapOf((each) => text(isList(each) ? (each.at(-1) ?? "") : each))(byName("a variable has", value))
        : textMap(value);

/** Converts a flag value to a string. A map, such as feature gates, becomes "a=1,b=2". */
function flagText(value: Json): string {
    return isMap(value)
        ? Object.entries(value)
              .map(([name, its]) => `${name}=${text(its)}`)
              .join(",")
        : text(value);
}

/** Converts kubeadm's list of {name, value} to a map. A repeated name gets a list of values. */
function byName(subject: string, list: readonly Json[]): Readonly<Record<string, Json>> {
    const flags: Record<string, Json[]> = {};
    for (const { name = "", value = "" } of readEach(list, (item) => mapWith(subject, ["name", "value"], item))) {
        (flags[text(name)] ??= []).push(value);
    }
    return Object.fromEntries(
        Object.entries(flags).map(([name, its]) => [name, its.length === 1 ? (its[0] ?? "") : its]),
    );
}

/** Parses a map with values of any type. */
export const anyMap = mapOf((value) => value);

/** Parses a map, using `read` for each value. Reports the errors of all entries together. */
export function mapOf<T>(read: Reader<T>): Reader<Readonly<Record<string, T>>> {
    return withShape({ values: read }, (value) => {
        const map = parsed(value);
        if (!isMap(map)) {
            throw new Error(`${show(value)} is not a map`);
        }
        return Object.fromEntries(readEach(Object.entries(map), ([key, item]) => [key, readItem(key, item, read)]));
    });
}

/** Like `items.map(read)`, but reports the errors of all items together. */
export function readEach<Item, T>(items: readonly Item[], read: (item: Item) => T): T[] {
    const problems: string[] = [];
    const results = items.flatMap((item) => {
        try {
            return [read(item)];
        } catch (error) {
            problems.push(...problemsIn(error));
            return [];
        }
    });
    if (problems.length > 0) {
        throw new ValueErrors(problems);
    }
    return results;
}

/** Runs independent parts of a reader, and reports their errors together. */
export function readAll<T extends unknown[]>(...parts: { [Index in keyof T]: () => T[Index] }): T {
    // The cast is safe: there is one result for each part.
    return readEach<() => unknown, unknown>(parts, (part) => part()) as T;
}

function rewordErrors<T>(read: () => T, reword: (problem: string) => string): T {
    try {
        return read();
    } catch (error) {
        throw new ValueErrors(problemsIn(error).map(reword));
    }
}

/** Holds several error messages about one config value. */
class ValueErrors extends Error {
    constructor(readonly problems: readonly string[]) {
        super(problems.join("; "));
    }
}

/** Lists the error messages in an exception thrown while parsing a config value. */
export function problemsIn(error: unknown): readonly string[] {
    return error instanceof ValueErrors ? error.problems : [messageOf(error)];
}

/**
 * Parses a map, and rejects keys that are not in `known`. The error lists the known keys.
 * `subject` is the text before that list, such as "the valid fields are".
 */
export function mapWith(subject: string, known: readonly string[], value: Json): Readonly<Record<string, Json>> {
    const map = anyMap(value);
    const unknown = Object.keys(map).filter((key) => !known.includes(key));
    if (unknown.length > 0) {
        const verb = unknown.length === 1 ? "is" : "are";
        throw new Error(`${unknown.map(quoted).join(", ")} ${verb} not known; ${subject} ${known.join(", ")}`);
    }
    // A null field counts as not set.
    return Object.fromEntries(Object.entries(map).filter(([, field]) => field !== null));
}

/** Parses one value of a map, prefixing any error with its key. */
export function readItem<T>(key: string, item: Json, read: Reader<T>): T {
    return rewordErrors(
        () => read(item),
        (problem) => `${key}: ${problem}`,
    );
}

/** Parses a field of a map; undefined if it is not set. */
export function optionalField<T>(map: Readonly<Record<string, Json>>, key: string, read: Reader<T>): T | undefined {
    const item = map[key];
    return item === undefined ? undefined : readItem(key, item, read);
}

/** The message of a caught exception, which need not be an Error. */
export function messageOf(error: unknown): string {
    return error instanceof Error ? error.message : String(error);
}

/** Matches the string and number tokens of JSON. */
const tokens = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/gi;

/** Quotes a JSON integer that is too large for a JavaScript number, so that parsing does not round it. */
function quoteUnsafeInteger(token: string): string {
    return /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${token}"` : token;
}

/** Decodes a JSON string. Pulumi passes top-level lists and maps as JSON; nested ones are already decoded. */
function parsed(value: Json): Json {
    if (typeof value !== "string") {
        return value;
    }
    try {
        // The cast is safe: JSON.parse always returns a Json value.
        return JSON.parse(value.replace(tokens, quoteUnsafeInteger)) as Json;
    } catch {
        return value;
    }
}

export function isList(value: Json): value is readonly Json[] {
    return Array.isArray(value);
}

/** Whether a value is a map (not a list or scalar). */
export function isMap(value: Json): value is Readonly<Record<string, Json>> {
    return isObject(value);
}

function show(value: Json): string {
    return typeof value === "string" && /^(\d+|\[.*\]|\{.*\})$/s.test(value) ? value : quoted(value);
}

/** Matches no-break spaces, zero-width spaces and the like, which come with text copied from web pages. */
export const invisible = /[\u00a0\u00ad\u2000-\u200f\u2028-\u202f\u205f\u2060\u3000\ufeff]/g;

/** Formats a value as JSON for use in a message. Escapes invisible characters. */
export function quoted(value: Json): string {
    return JSON.stringify(value).replace(
        invisible,
        (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
    );
}
