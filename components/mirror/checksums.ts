import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { basename } from "node:path";
import { pipeline } from "node:stream/promises";

/** The file that lists all other files of a mirror with their checksums. */
export const checksumFile = "SHA256SUMS";

/**
 * Parses sha256sum output into a map from path to checksum. Some upstream checksum files contain only a checksum and no
 * path; the key is then the empty string.
 */
export function readChecksums(text: string): Map<string, string> {
    const lines = [...text.matchAll(/^([\da-f]{64})(?: +\*?(\S+))?$/gm)];
    return new Map(lines.map(([, sha256 = "", path = ""]) => [path, sha256]));
}

/** Finds a file's checksum in the text of its publisher's checksum file. */
export function publishedChecksum(text: string, path: string): string | undefined {
    const listed = readChecksums(text);
    return listed.get(basename(path)) ?? listed.get("");
}

export async function sha256Of(file: string): Promise<string> {
    const hash = createHash("sha256");
    await pipeline(createReadStream(file), hash);
    return hash.digest("hex");
}
