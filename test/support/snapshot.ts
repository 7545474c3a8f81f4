import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { configMap, etcdDatabase } from "./etcdDatabase";

/** The content of an etcd snapshot, valid by default. */
export function snapshot({ database = emptyDatabase(), hash = sha256(database) } = {}): Buffer {
    return Buffer.concat([database, hash]);
}

/** The database of a cluster that cannot be identified. */
export function emptyDatabase(): Buffer {
    return etcdDatabase([configMap("coredns", {})]);
}

/** Writes a snapshot, and its .sha256 file unless `checksum` is empty. Both are deleted when the process exits. */
export function snapshotFile(content: Buffer, checksum = sha256(content).toString("hex")): string {
    const file = join(mkdtempSync(join(parentFolder(), "file-")), "etcd.db");
    writeFileSync(file, content);
    if (checksum !== "") {
        writeFileSync(`${file}.sha256`, `${checksum}  etcd.db\n`);
    }
    return file;
}

let parent = "";

function parentFolder(): string {
    if (parent === "") {
        parent = mkdtempSync(join(tmpdir(), "snapshots-"));
        process.once("exit", () => {
            rmSync(parent, { recursive: true, force: true });
        });
    }
    return parent;
}

function sha256(data: Buffer): Buffer {
    return createHash("sha256").update(data).digest();
}
