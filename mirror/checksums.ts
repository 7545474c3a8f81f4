/** The file of a mirror that lists all others. */
export const checksumFile = "SHA256SUMS";

/** Checksums by path, from what sha256sum writes. A publisher's list for one file may have no path. */
export function readChecksums(text: string): Map<string, string> {
    const lines = [...text.matchAll(/^([\da-f]{64})(?: +\*?(\S+))?$/gm)];
    return new Map(lines.map(([, sha256 = "", path = ""]) => [path, sha256]));
}
