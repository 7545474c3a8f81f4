import { hkdfSync } from "node:crypto";
import type { GenerationSource, RotationRecord } from "./versions";

/** The key size of the secretbox encryption provider. */
const keyBytes = 32;

/**
 * Derives the Secrets encryption keys for versions 1 to `version`, in base64. No key reveals anything about another.
 * Never change the derivation: existing clusters hold data encrypted with these keys.
 */
export function encryptionKeys(seed: string, version: number): string[] {
    return Array.from({ length: version }, (_, index) =>
        Buffer.from(hkdfSync("sha256", seed, "", `secrets ${index + 1}`, keyBytes)).toString("base64"),
    );
}

/**
 * The keys for at least versions 1 to `version`. Those that the user gave come first, then those that were derived from
 * a seed that a rotation has replaced.
 */
export function allEncryptionKeys(
    { source, record }: { readonly source: GenerationSource; readonly record: RotationRecord | undefined },
    seed: string,
    version: number,
): string[] {
    const kept = [...new Set([...(source.given.encryptionKeys ?? []), ...(record?.encryptionKeys ?? [])])];
    return [...kept, ...encryptionKeys(seed, version).slice(kept.length)];
}

/**
 * Derives the key for etcd snapshots in S3, in hexadecimal. Never change the derivation: existing snapshots are
 * encrypted with this key.
 */
export function snapshotKey(seed: string): string {
    return Buffer.from(hkdfSync("sha256", seed, "", "snapshots", keyBytes)).toString("hex");
}
