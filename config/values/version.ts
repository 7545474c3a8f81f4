/** Strips whitespace and a leading "v": "v1.37.1" becomes "1.37.1". */
export function bareVersion(version: string): string {
    return version.trim().replace(/^v(?=\d)/, "");
}

/** Parses "major.minor.patch", with an optional "-rc.N"; undefined if the string has another form. */
export function parseVersion(version: string): { major: number; minor: number; patch: number } | undefined {
    const [, major, minor, patch] =
        /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-rc\.(?:0|[1-9]\d*))?$/.exec(version) ?? [];
    return major === undefined ? undefined : { major: Number(major), minor: Number(minor), patch: Number(patch) };
}

/** Compares two versions: negative if the first is older, positive if it is newer. 1.2.0 is newer than 1.2.0-rc.1. */
export function compareVersions(one: string, other: string): number {
    const sortable = (version: string): string => (version.includes("-rc.") ? version : `${version}-release`);
    return sortable(one).localeCompare(sortable(other), "en", { numeric: true });
}
