import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { nameOf, type Plan } from "./preview";

/**
 * Returns a hash of each resource's planned change, by resource name. The hashes reveal whether two plans differ, even
 * in scripts and secrets that the preview does not show.
 * `urns` are the cluster's resources, and `otherUrns` are the user's own.
 */
export function checksums(
    { resourcePlans = {} }: Plan,
    urns: readonly string[],
    otherUrns: readonly string[] = [],
): Record<string, string> {
    const names = new Set(Object.keys(resourcePlans).map(nameOf));
    const others = new Set(otherUrns);
    const changes = new Map<string, string[]>();
    for (const urn of [...new Set([...urns, ...others])].sort()) {
        const { goal, steps } = resourcePlans[urn] ?? {};
        const name = nameOf(urn);
        // Mask the secrets of the user's resources, because a weak password could be guessed from its hash.
        // The cluster's secrets stay in the hash, so that changing one invalidates a saved review.
        const inputs = others.has(urn) ? comparableInputs(goal?.inputDiff, names) : goal?.inputDiff;
        changes.set(name, [...(changes.get(name) ?? []), stableJson([steps, inputs], names)]);
    }
    return Object.fromEntries([...changes].map(([name, texts]) => [name, checksum(texts.join("\n"))]));
}

/**
 * Normalizes the inputs of a user-defined resource so that two previews can be compared. Masks secrets, and strips
 * Pulumi's random name suffixes, which differ in each preview.
 */
function comparableInputs(inputs: unknown, names: ReadonlySet<string>): unknown {
    const withoutSuffix = (word: string): string =>
        [/-?[0-9a-f]{8}$/, /-?[0-9a-f]{7}$/]
            .map((suffix) => word.replace(suffix, ""))
            .find((name) => names.has(name)) ?? word;
    return JSON.parse(JSON.stringify(inputs ?? {}), (_, value: unknown) => {
        if (pulumi.runtime.isRpcSecret(value)) {
            return "[secret]";
        }
        return typeof value === "string" ? value.replaceAll(/[\w-]+/g, withoutSuffix) : value;
    });
}

/** Serializes `value` deterministically: sorts the keys, and strips random suffixes from resource ids in `triggers`. */
function stableJson(value: unknown, names: ReadonlySet<string>): string {
    return JSON.stringify(value, (key, part: unknown) => {
        if (key === "triggers") {
            return withoutIds(JSON.stringify(part), names);
        }
        return typeof part === "object" && part !== null && !Array.isArray(part)
            ? Object.fromEntries(Object.entries(part).sort(([one], [other]) => (one < other ? -1 : 1)))
            : part;
    });
}

/**
 * Strips the random suffix from resource ids. The command provider's id for a new resource is its name plus eight hex
 * digits, which differ in each preview.
 */
function withoutIds(text: string, names: ReadonlySet<string>): string {
    return text.replaceAll(/([\w-]+?)[0-9a-f]{8}(?![\w-])/g, (id, name: string) => (names.has(name) ? name : id));
}

function checksum(text: string): string {
    return createHash("sha256").update(text).digest("hex");
}
