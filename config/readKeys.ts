import { didYouMean } from "../base/names";
import type { ClusterConfig } from "./clusterConfig";
import type { Key } from "./key";
import { keys } from "./keys";
import { problemsIn, type Reader, withExample } from "./values/readers";

const names: readonly string[] = Object.keys(keys);

/** Parses raw config values. Returns the parsed values, the error messages, and the keys that failed to parse. */
export function readKeys(texts: Readonly<Record<string, string>>): {
    given: Partial<ClusterConfig>;
    problems: string[];
    unread: string[];
} {
    const given: [string, unknown][] = [];
    const problems: string[] = [];
    const unread: string[] = [];
    for (const [key, value] of Object.entries(texts).filter(([, value]) => isGiven(value))) {
        if (!isKey(key)) {
            problems.push(unknownKey(key));
            continue;
        }
        try {
            given.push([key, readerOf(key)(value)]);
        } catch (error) {
            problems.push(...problemsIn(error).map((problem) => `${key}: ${problem}`));
            unread.push(key);
        }
    }
    return { given: Object.fromEntries(given), problems, unread };
}

function readerOf(name: keyof typeof keys): Reader<unknown> {
    const { read, example }: Key = keys[name];
    return example === undefined ? read : withExample(read, `${name}: ${example}`);
}

/** Converts a config value to the string that Pulumi would pass to the program. Lists and maps become JSON. */
export function rawValue(value: unknown): string {
    if (typeof value === "string") {
        return value;
    }
    return value === null || value === undefined ? "" : JSON.stringify(value);
}

/** Whether a raw config value is set. An empty string or an empty map counts as unset. */
export function isGiven(text: string | undefined): boolean {
    return text !== undefined && text !== "" && text !== "{}";
}

/** The config keys whose values must be Pulumi secrets. */
export function secretKeys(texts: Readonly<Record<string, string>>): string[] {
    return Object.entries<Key>(keys)
        .filter(([name, { secret, secretIf }]) => isGiven(texts[name]) && (secret ?? secretIf?.test(texts[name] ?? "")))
        .map(([name]) => name);
}

export function isKey(key: string): key is keyof typeof keys {
    return names.includes(key);
}

function unknownKey(key: string): string {
    return `unknown key ${key}; ${didYouMean(key, names, "docs/configuration.md lists all keys")}`;
}
