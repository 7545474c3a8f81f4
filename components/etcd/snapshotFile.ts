import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, readFile, stat } from "node:fs/promises";
import { resolve } from "node:path";
import { messageOf } from "../../config/values/readers";

/** An etcd snapshot on the user's computer. */
export interface Snapshot {
    /** The absolute path; empty if there is no snapshot. */
    readonly file: string;
    /** The file's SHA-256; empty if there is no snapshot. */
    readonly checksum: string;
    /** Reasons why the snapshot must not be restored. */
    readonly problems: readonly string[];
}

/** Used when `pulumi up` has no snapshot to restore. */
export const noSnapshot: Snapshot = { file: "", checksum: "", problems: [] };

/** The size in bytes of the hash that etcd appends to the database. */
const hashSize = 32;
/** An etcd database's size is a multiple of this many bytes, whatever page size the database uses. */
const pageUnit = 512;
/** The minimum size in bytes of an etcd database: two pages. */
const smallest = 2 * 4096;
/** The magic number of a bbolt database, which follows the header of the first page. */
const magic = { offset: 16, bytes: Buffer.from([0xed, 0xda, 0x0c, 0xed]) };

/**
 * Verifies that a file is a complete etcd snapshot: its format, the hash that etcd appended, and the checksum file
 * beside it.
 */
export async function checkSnapshot(file: string): Promise<Snapshot> {
    try {
        return { file: resolve(file), checksum: await checksumOf(file), problems: [] };
    } catch (error) {
        return { ...noSnapshot, problems: [`restoreFrom: ${messageOf(error)}`] };
    }
}

async function checksumOf(file: string): Promise<string> {
    const size = await sizeOf(file);
    if (size < smallest + hashSize || size % pageUnit !== hashSize || !(await hasMagic(file))) {
        throw new Error(
            `${file} is not an etcd snapshot; take one with \`npm run backup\`, or list existing ones with \`npm run backup -- --list\``,
        );
    }
    const expected = await expectedChecksum(file);
    const found = await hashes(file, size - hashSize);
    if (found.whole !== expected) {
        throw new Error(
            `${file} does not match the checksum in ${file}.sha256; the snapshot was modified or truncated, so use another copy`,
        );
    }
    if (found.database !== found.written) {
        throw new Error(`${file} does not match the integrity hash that etcd appended; use another snapshot`);
    }
    return found.whole;
}

async function sizeOf(file: string): Promise<number> {
    try {
        return (await stat(file)).size;
    } catch {
        throw new Error(`there is no file ${file}; relative paths are resolved from the project folder`);
    }
}

async function hasMagic(file: string): Promise<boolean> {
    const handle = await open(file);
    try {
        const { buffer } = await handle.read(Buffer.alloc(magic.bytes.length), 0, magic.bytes.length, magic.offset);
        return buffer.equals(magic.bytes);
    } finally {
        await handle.close();
    }
}

async function expectedChecksum(file: string): Promise<string> {
    let text;
    try {
        text = await readFile(`${file}.sha256`, "utf8");
    } catch {
        throw new Error(
            `there is no ${file}.sha256, which \`npm run backup\` writes beside a snapshot; copy that file too`,
        );
    }
    return /^[0-9a-f]{64}(?=\s|$)/.exec(text)?.[0] ?? "";
}

/**
 * Returns three SHA-256 hashes of a snapshot file, which consists of a database and an appended hash:
 * - `whole`: computed over the whole file
 * - `database`: computed over the database only
 * - `written`: the hash that etcd appended
 */
async function hashes(file: string, databaseSize: number): Promise<Record<"whole" | "database" | "written", string>> {
    const hash = createHash("sha256");
    for await (const part of createReadStream(file, { end: databaseSize - 1 })) {
        // A stream without an encoding yields Buffers.
        hash.update(part as Buffer);
    }
    const database = hash.copy().digest("hex");
    const rest: Buffer[] = [];
    for await (const part of createReadStream(file, { start: databaseSize })) {
        rest.push(part as Buffer);
    }
    const written = Buffer.concat(rest);
    return { whole: hash.update(written).digest("hex"), database, written: written.toString("hex") };
}
