import { didYouMean, repeated } from "../../base/names";
import { listInShort } from "../../base/problems";
import { builtInAddons, orderedEntries } from "../addons";
import type { ClusterConfig } from "../clusterConfig";
import type { AddonEntry } from "../values/addonEntries";

/** Config keys that must not contain secrets, because previews and the state show their values in plain text. */
export const publicAddonKeys = ["charts", "manifests", "traefik", "ciliumValues"] as const;

export function secretInPublicKey(key: (typeof publicAddonKeys)[number]): string {
    const advice =
        key === "charts" || key === "manifests"
            ? "move the secret to addonSecrets (docs/charts.md#secrets)"
            : "use only non-secret values";
    return `${key}: contains a secret, but this key's value appears in plain text in previews and the state; ${advice}`;
}

/** Validates the names and dependencies of the entries in `manifests` and `charts`. Also validates `addonSecrets`. */
export function addonRules(config: ClusterConfig): string[] {
    const builtIn: readonly string[] = builtInAddons(config);
    const entries = (["manifests", "charts"] as const).flatMap((key) =>
        (config[key] ?? []).map((entry) => ({ key, ...entry })),
    );
    const names = entries.map(({ name }) => name);
    const known = [...names, ...builtIn];
    const problems = entries.flatMap(({ key, name, after, values }) =>
        [
            ...(repeated(names).includes(name) ? ["another chart or manifest has this name; rename one"] : []),
            ...(builtIn.includes(name) || (name === "cilium" && config.cni === "cilium")
                ? ["a built-in addon with this name is enabled; disable it, or rename the entry"]
                : []),
            ...after
                .filter((each) => !known.includes(each))
                .map(
                    (each) =>
                        `after: ${each} is not the name of a chart, a manifest or an enabled addon; ${didYouMean(each, known, `use one of ${listInShort(known)}`)}`,
                ),
            ...Object.keys(values)
                .filter(
                    (field) =>
                        /^\w+(\.\w+)+$/.test(field) &&
                        typeof values[field] !== "object" &&
                        !String(values[field]).includes("\n"),
                )
                .map((field) => `values: ${field}: dotted names work only with helm --set; use nested maps instead`),
        ].map((problem) => `${key}: ${name}: ${problem}`),
    );
    return [...new Set(problems), ...cycleProblems(config), ...secretRules(config, names)];
}

/** Names the entries that wait for each other, but not those that only wait for one of them. */
function cycleProblems(config: ClusterConfig): string[] {
    const { manifests = [], charts = [] } = config;
    const ordered = orderedEntries(config);
    const awaited = (entries: readonly AddonEntry[]): readonly AddonEntry[] => {
        const kept = entries.filter(({ name }) => entries.some(({ after }) => after.includes(name)));
        return kept.length === entries.length ? kept : awaited(kept);
    };
    const cycle = awaited([...manifests, ...charts].filter((entry) => !ordered.includes(entry)));
    const key = cycle.some((entry) => charts.includes(entry)) ? "charts" : "manifests";
    const names = listInShort(cycle.map(({ name }) => name));
    return cycle.length === 0 ? [] : [`${key}: ${names}: "after" forms a dependency cycle; remove a dependency`];
}

function secretRules({ addonSecrets = {}, manifests = [] }: ClusterConfig, names: readonly string[]): string[] {
    return Object.entries(addonSecrets).flatMap(([name, secrets]) => {
        if (!names.includes(name)) {
            return [
                `addonSecrets: ${name} is not an entry of charts or manifests; ${didYouMean(name, names, "remove it")}`,
            ];
        }
        const nested = manifests.some((entry) => entry.name === name)
            ? Object.keys(secrets).filter((key) => typeof secrets[key] === "object")
            : [];
        return nested.map((key) => `addonSecrets: ${name}: ${key} must be a string to be used in a manifest`);
    });
}
