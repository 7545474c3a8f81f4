import { createHmac } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { nameOf, type Plan } from "./preview";

/**
 * Returns a hash of each resource's planned change, by resource name. The hashes reveal whether two plans differ, even
 * in scripts and secrets that the preview does not show.
 * `key` keeps the readers of a hash from testing guesses of a secret. If it is empty, the hashes omit all secrets.
 * `urns` are the cluster's resources, and `otherUrns` are the user's own.
 */
export function checksums(
    { resourcePlans = {} }: Plan,
    key: string,
    urns: readonly string[],
    otherUrns: readonly string[] = [],
): Record<string, string> {
    const names = new Set(Object.keys(resourcePlans).map(nameOf));
    const others = new Set(otherUrns);
    const changes = new Map<string, string[]>();
    for (const urn of [...new Set([...urns, ...others])].sort()) {
        const { goal, steps } = resourcePlans[urn] ?? {};
        const name = nameOf(urn);
        const visible = key === "" || others.has(urn) ? withoutSecrets(goal?.inputDiff) : goal?.inputDiff;
        const inputs = others.has(urn) ? withoutNameSuffixes(visible, names) : visible;
        changes.set(name, [...(changes.get(name) ?? []), stableJson([steps, inputs], names)]);
    }
    return Object.fromEntries([...changes].map(([name, texts]) => [name, checksum(texts.join("\n"), key)]));
}

/** Whether a checksum is a plain SHA-256 hash, as in the reviews of version 0.2.0. */
export function isUnkeyed(checksum: string): boolean {
    return /^[0-9a-f]{64}$/.test(checksum);
}

function withoutSecrets(inputs: unknown): unknown {
    return JSON.parse(JSON.stringify(inputs ?? {}), (_, value: unknown) =>
        pulumi.runtime.isRpcSecret(value) ? "[secret]" : value,
    );
}

/** Strips Pulumi's random name suffixes, which differ in each preview, from the inputs of a user-defined resource. */
function withoutNameSuffixes(inputs: unknown, names: ReadonlySet<string>): unknown {
    const withoutSuffix = (word: string): string =>
        [/-?[0-9a-f]{8}$/, /-?[0-9a-f]{7}$/]
            .map((suffix) => word.replace(suffix, ""))
            .find((name) => names.has(name)) ?? word;
    return JSON.parse(JSON.stringify(inputs), (_, value: unknown) =>
        typeof value === "string" ? value.replaceAll(/[\w-]+/g, withoutSuffix) : value,
    );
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

function checksum(text: string, key: string): string {
    return `hmac-sha256:${createHmac("sha256", key).update(text).digest("hex")}`;
}
