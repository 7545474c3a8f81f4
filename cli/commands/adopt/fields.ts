import { isDeepStrictEqual } from "node:util";
import { secondsOf } from "../../../config/values/goSyntax";
import { type ExtraArgs, isMap, type Json } from "../../../config/values/readers";

export type Fields = Readonly<Record<string, Json>>;

/** The value at a dotted path; undefined if it is absent. */
export function at(value: unknown, path: string): Json | undefined {
    return path.split(".").reduce((inner, name) => fieldsOf(inner)[name], value as Json | undefined);
}

/** The string at a dotted path; empty if it is absent. */
export function textAt(value: unknown, path: string): string {
    const found = at(value, path);
    return typeof found === "string" ? found : "";
}

export function fieldsOf(value: unknown): Fields {
    const json = (value ?? null) as Json;
    return isMap(json) ? json : {};
}

export function itemsOf(value: unknown): readonly Json[] {
    return Array.isArray(value) ? (value as Json[]) : [];
}

/** All values that are not maps, each with its dotted path. */
export function leaves(fields: Fields, above = ""): [string, Json][] {
    return Object.entries(fields).flatMap(([name, value]): [string, Json][] =>
        isMap(value) ? leaves(value, `${above}${name}.`) : [[above + name, value]],
    );
}

/** Recursively removes the values for which `drops` returns true, and any maps that are left empty. */
export function prune(fields: Fields, drops: (path: string, value: Json) => boolean, above = ""): Fields {
    return Object.fromEntries(
        Object.entries(fields).flatMap(([name, value]): [string, Json][] => {
            const kept = isMap(value) ? prune(value, drops, `${above}${name}.`) : value;
            return (isMap(kept) ? Object.keys(kept).length === 0 : drops(above + name, kept)) ? [] : [[name, kept]];
        }),
    );
}

/** The entries of `fields` that are missing from `base` or have a different value there. */
export function beyond(fields: Fields, base: unknown): Fields {
    const known = new Map(leaves(fieldsOf(base)));
    return prune(fields, (path, value) => isSame(value, known.get(path)));
}

/** Compares two values. Durations are compared in seconds, because kubeadm stores 1m as 1m0s. */
function isSame(one: Json, other: Json | undefined): boolean {
    const canonical = (value: Json | undefined): unknown =>
        typeof value === "string" && /^([\d.]+(h|m|s|ms))+$/.test(value) ? secondsOf(value) : value;
    return isDeepStrictEqual([one].flat().map(canonical), [other].flat().map(canonical));
}

/** Parses a command line with `--flag=value`, `--flag value` and `--flag`. */
export function flagsOf(words: readonly Json[]): ExtraArgs {
    const flags: Record<string, string | string[]> = {};
    const texts = words.filter((word) => typeof word === "string");
    texts.forEach((word, index) => {
        const next = texts[index + 1] || "-";
        const [, name, value = next.startsWith("-") ? "true" : next] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
        if (name !== undefined) {
            const earlier = flags[name];
            flags[name] = earlier === undefined ? value : [earlier, value].flat();
        }
    });
    return flags;
}
