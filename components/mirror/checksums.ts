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
