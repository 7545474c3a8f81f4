import { createHash } from "node:crypto";
import {
    chmodSync,
    copyFileSync,
    existsSync,
    mkdirSync,
    readFileSync,
    renameSync,
    rmSync,
    writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { checksumFile, readChecksums } from "../../../components/mirror/checksums";
import { download } from "../../../components/mirror/http";
import type { NeededFile } from "../../../components/mirror/needs";

/**
 * `into`: the destination folder, which the mirror's web server serves.
 * `from`: an optional source folder. If it is undefined, files are downloaded from upstream.
 */
export interface Folders {
    readonly into: string;
    readonly from: string | undefined;
}

/** Reads a mirror folder's SHA256SUMS, as a map from path to checksum. */
export function checksumsIn(folder: string): Map<string, string> {
    const file = join(folder, checksumFile);
    return readChecksums(existsSync(file) ? readFileSync(file, "utf8") : "");
}

/** Whether a file exists in the folder and matches the folder's checksum list. */
export function isIntact(folder: string, { path }: Pick<NeededFile, "path">): boolean {
    return existsSync(join(folder, path)) && sha256Of(join(folder, path)) === checksumsIn(folder).get(path);
}

/** Verifies a file, writes it to the mirror folder, then adds it to SHA256SUMS. Both writes are atomic. */
export async function addFile(file: NeededFile, { into, from }: Folders): Promise<void> {
    const expected = from === undefined ? await vendorsChecksum(file) : checksumsIn(from).get(file.path);
    if (expected === undefined) {
        throw new Error(
            `${from === undefined ? file.checksums : join(from, checksumFile)} has no checksum for the requested file`,
        );
    }
    const target = join(into, file.path);
    mkdirSync(dirname(target), { recursive: true });
    if (from === undefined) {
        await download(`https://${file.path}`, "--output", `${target}.new`);
    } else {
        copyFileSync(join(from, file.path), `${target}.new`);
    }
    if (sha256Of(`${target}.new`) !== expected) {
        rmSync(`${target}.new`);
        throw new Error(`the file's checksum is not ${expected}; the file was changed in transit or at its source`);
    }
    publish(target);
    const lines = [...checksumsIn(into).set(file.path, expected)].map(([path, sha256]) => `${sha256}  ${path}\n`);
    writeFileSync(join(into, `${checksumFile}.new`), lines.join(""));
    publish(join(into, checksumFile));
}

async function vendorsChecksum({ path, sha256, checksums }: NeededFile): Promise<string | undefined> {
    if (sha256 !== undefined) {
        return sha256;
    }
    const listed = readChecksums(await download(`https://${checksums}`));
    return listed.get(basename(path)) ?? listed.get("");
}

function publish(file: string): void {
    chmodSync(`${file}.new`, 0o644);
    renameSync(`${file}.new`, file);
}

function sha256Of(file: string): string {
    return createHash("sha256").update(readFileSync(file)).digest("hex");
}
