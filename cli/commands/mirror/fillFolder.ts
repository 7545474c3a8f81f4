import { chmodSync, copyFileSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { checksumFile, publishedChecksum } from "../../../components/mirror/checksums";
import { fetchFile, fetchText } from "../../../components/mirror/http";
import type { NeededFile } from "../../../components/mirror/needs";
import { addChecksums, checksumsIn, hasChecksum } from "../../setup/mirrorFolder";

/**
 * `into`: the destination folder, which the mirror's web server serves.
 * `from`: an optional source folder. If it is undefined, files are downloaded from upstream.
 */
export interface Folders {
    readonly into: string;
    readonly from: string | undefined;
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
        await fetchFile(`https://${file.path}`, `${target}.new`);
    } else {
        copyFileSync(join(from, file.path), `${target}.new`);
    }
    if (!(await hasChecksum(`${target}.new`, expected))) {
        rmSync(`${target}.new`);
        throw new Error(`the file's checksum is not ${expected}; the file was changed in transit or at its source`);
    }
    chmodSync(`${target}.new`, 0o644);
    renameSync(`${target}.new`, target);
    addChecksums(into, [[file.path, expected]]);
}

async function vendorsChecksum({ path, sha256, checksums }: NeededFile): Promise<string | undefined> {
    return sha256 ?? publishedChecksum(await fetchText(`https://${checksums}`), path);
}
