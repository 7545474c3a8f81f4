/* Reads and writes a mirror: a folder that has the download https://HOST/PATH as the file HOST/PATH. */
import { chmodSync, existsSync } from "node:fs";
import { join } from "node:path";
import { checksumFile, readChecksums, sha256Of } from "../../components/mirror/checksums";
import { cacheFolder, readIfPresent, replaceFile } from "../stack/files";
import { capture } from "../stack/process";

/** The mirror in the cache, from which local machines install. The offline builds fill it too: scripts/mirror.sh. */
export function localMirror(): string {
    return join(cacheFolder(), "mirror");
}

/** Where a mirror has the archive of an image. */
export function imagePath(image: string): string {
    return `images/${image}.tar`;
}

/** Reads a mirror's SHA256SUMS, as a map from path to checksum. */
export function checksumsIn(folder: string): Map<string, string> {
    return readChecksums(readIfPresent(join(folder, checksumFile)));
}

/** Adds files to a mirror's SHA256SUMS, atomically. */
export function addChecksums(folder: string, added: Iterable<readonly [path: string, sha256: string]>): void {
    const all = [...new Map([...checksumsIn(folder), ...added])].sort(([one], [other]) => (one < other ? -1 : 1));
    const file = join(folder, checksumFile);
    replaceFile(file, all.map(([path, sha256]) => `${sha256}  ${path}\n`).join(""));
    // A web server or a machine reads the file as another user.
    chmodSync(file, 0o644);
}

/** Whether a file exists and has this checksum. */
export async function hasChecksum(file: string, sha256: string | undefined): Promise<boolean> {
    return existsSync(file) && (await sha256Of(file)) === sha256;
}

/** Whether a mirror has a file, and it matches the mirror's SHA256SUMS. */
export function isIntact(folder: string, path: string): Promise<boolean> {
    return hasChecksum(join(folder, path), checksumsIn(folder).get(path));
}

/** Whether an image archive was built by offline/build-addon.sh, which adds a marker file to it. */
export async function isOfflineBuild(archive: string): Promise<boolean> {
    const { exitCode, stdout, stderr } = await capture("tar", ["-tf", archive]);
    if (exitCode !== 0) {
        throw new Error(`the archive cannot be read: ${stderr.trim()}`);
    }
    return stdout.split("\n").includes("offline-build");
}
