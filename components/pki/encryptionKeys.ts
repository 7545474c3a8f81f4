import { hkdfSync } from "node:crypto";

/** What secretbox takes. */
const keyBytes = 32;

/**
 * The keys for Secrets of the versions from 1 to this one, in base64. No key tells anything of another one. Clusters hold data
 * that only these very bytes open.
 */
export function encryptionKeys(seed: string, version: number): string[] {
    return Array.from({ length: version }, (_, index) =>
        Buffer.from(hkdfSync("sha256", seed, "", `secrets ${index + 1}`, keyBytes)).toString("base64"),
    );
}

/** The key for snapshots of etcd in S3, hexadecimal. Buckets hold data that only these very bytes open. */
export function snapshotKey(seed: string): string {
    return Buffer.from(hkdfSync("sha256", seed, "", "snapshots", keyBytes)).toString("hex");
}
