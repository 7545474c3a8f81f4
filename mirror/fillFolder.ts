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
import { checksumFile, readChecksums } from "./checksums";
import { download } from "./http";
import type { NeededFile } from "./needs";

/** The folder of a web server, and the mirror that stands for the vendors' sites, if one does. */
export interface Folders {
    readonly into: string;
    readonly from: string | undefined;
}

/** The checksums that a folder lists. */
export function checksumsIn(folder: string): Map<string, string> {
    const file = join(folder, checksumFile);
    return readChecksums(existsSync(file) ? readFileSync(file, "utf8") : "");
}

/** Whether a folder has a file as it lists it. */
export function isIntact(folder: string, { path }: Pick<NeededFile, "path">): boolean {
    return existsSync(join(folder, path)) && sha256Of(join(folder, path)) === checksumsIn(folder).get(path);
}

/** Adds a file to the folder, then to its list. The server never has half of either, nor a file that was not verified. */
export async function addFile(file: NeededFile, { into, from }: Folders): Promise<void> {
    const expected = from === undefined ? await vendorsChecksum(file) : checksumsIn(from).get(file.path);
    if (expected === undefined) {
        throw new Error(`${from === undefined ? file.checksums : join(from, checksumFile)} does not list it`);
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
        throw new Error(`its checksum is not ${expected}; it was changed on its way or at its source`);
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
