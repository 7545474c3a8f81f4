import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { parseS3Url } from "../../../config/values/s3";
import { type BucketAccess, download, listSnapshots } from "./bucket";
import { decryptSnapshot } from "./decryptSnapshot";

const encryptedSuffix = /\.gz\.enc$/;

export interface FetchSnapshotArgs {
    readonly url: string;
    readonly access: BucketAccess;
    /** The decryption key; undefined if the stack has none. */
    readonly key: string | undefined;
    /** The decryption keys for snapshots that were taken before a key rotation. @default none */
    readonly olderKeys?: readonly string[];
    /** The local folder for snapshots. */
    readonly backups: string;
}

/** Downloads and decrypts a snapshot from S3, and writes its checksum file beside it. Returns the snapshot's path. */
export async function fetchSnapshot({ url, access, key, olderKeys = [], backups }: FetchSnapshotArgs): Promise<string> {
    if (!encryptedSuffix.test(url)) {
        const newest = (await listSnapshots(url, access)).at(-1);
        const there =
            newest === undefined
                ? "no snapshots were found under that URL either"
                : `the newest snapshot in this folder is ${newest.url}`;
        throw new Error(`the URL does not point to a snapshot file; ${there}`);
    }
    if (key === undefined) {
        throw new Error(
            "this stack has no key to decrypt the snapshot; set etcdSnapshotsKey to the etcdSnapshotsKey output of the stack that took the snapshot (docs/tasks/backup-and-restore.md)",
        );
    }
    const { bucket, path } = parseS3Url(url);
    const file = join(backups, bucket, path.replace(encryptedSuffix, ""));
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    // Snapshots contain secrets, and the .gitignore of the user's own project may not cover this folder.
    await writeFile(join(backups, ".gitignore"), "*\n");
    const partial = await mkdtemp(join(backups, "partial."));
    const [sealed, opened] = [join(partial, "sealed"), join(partial, "opened")];
    try {
        await download(url, access, sealed);
        await decryptSnapshot({ sealed, opened }, key, ...olderKeys);
        const checksum = await pipeline(createReadStream(opened), createHash("sha256").setEncoding("hex"), text);
        await writeFile(`${file}.sha256`, `${checksum}  ${basename(file)}\n`);
        await rename(opened, file);
    } finally {
        await rm(partial, { recursive: true });
    }
    return file;
}
