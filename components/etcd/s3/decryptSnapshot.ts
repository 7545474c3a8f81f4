import { createDecipheriv, createHmac, pbkdf2Sync, timingSafeEqual } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { stat } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";

/** The position of the salt: the output of `openssl enc` starts with "Salted__", followed by the salt. */
const salt = { start: 8, end: 15 };
const tagBytes = 32;

/**
 * Decrypts a snapshot that etcd-upload.sh uploaded. That script gzips the snapshot, encrypts it with `openssl enc`, and
 * appends an HMAC. The HMAC is verified before anything is decrypted.
 */
export async function decryptSnapshot(
    { sealed, opened }: Record<"sealed" | "opened", string>,
    ...keys: readonly string[]
): Promise<void> {
    const end = (await stat(sealed)).size - tagBytes - 1;
    const matches = end <= salt.end ? [] : await Promise.all(keys.map((each) => isAuthentic(sealed, end, each)));
    const key = keys[matches.indexOf(true)];
    if (key === undefined) {
        throw new Error(
            "the snapshot was modified, or encrypted with another key; set etcdSnapshotsKey to the key that the stack had when the snapshot was taken",
        );
    }
    const derived = pbkdf2Sync(key, await buffer(createReadStream(sealed, salt)), 10_000, 48, "sha256");
    await pipeline(
        createReadStream(sealed, { start: salt.end + 1, end }),
        createDecipheriv("aes-256-cbc", derived.subarray(0, 32), derived.subarray(32)),
        createGunzip(),
        createWriteStream(opened, { mode: 0o600 }),
    );
}

async function isAuthentic(file: string, end: number, key: string): Promise<boolean> {
    const hmac = createHmac("sha256", createHmac("sha256", Buffer.from(key, "hex")).update("authentication").digest());
    const tag = await pipeline(createReadStream(file, { end }), hmac, buffer);
    return timingSafeEqual(tag, await buffer(createReadStream(file, { start: end + 1 })));
}
