import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { mkdir, mkdtemp, rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { placeOf } from "../../../config/values/s3";
import { type BucketAccess, download, listSnapshots } from "./bucket";
import { unseal } from "./unseal";

const ending = /\.gz\.enc$/;

export interface Fetch {
    readonly url: string;
    readonly access: BucketAccess;
    /** Undefined where the stack has none. */
    readonly key: string | undefined;
    /** The folder of snapshots on this computer. */
    readonly backups: string;
}

/** Brings a snapshot from S3 to this computer, decrypted and with its checksum beside it. Gives its path. */
export async function fetchSnapshot({ url, access, key, backups }: Fetch): Promise<string> {
    if (!ending.test(url)) {
        const newest = (await listSnapshots(url, access)).at(-1);
        const there = newest === undefined ? "nor a folder with any" : `the newest in this folder is ${newest.url}`;
        throw new Error(`it is not a snapshot; ${there}`);
    }
    if (key === undefined) {
        throw new Error("this stack has no key for it; set etcdSnapshotsKey to that output of the stack that wrote it");
    }
    const { bucket, path } = placeOf(url);
    const file = join(backups, bucket, path.replace(ending, ""));
    await mkdir(dirname(file), { recursive: true, mode: 0o700 });
    // The repository of another program does not know that this folder has secrets.
    await writeFile(join(backups, ".gitignore"), "*\n");
    const partial = await mkdtemp(join(backups, "partial."));
    const [sealed, opened] = [join(partial, "sealed"), join(partial, "opened")];
    try {
        await download(url, access, sealed);
        await unseal({ sealed, opened }, key);
        const checksum = await pipeline(createReadStream(opened), createHash("sha256").setEncoding("hex"), text);
        await writeFile(`${file}.sha256`, `${checksum}  ${basename(file)}\n`);
        await rename(opened, file);
    } finally {
        await rm(partial, { recursive: true });
    }
    return file;
}
