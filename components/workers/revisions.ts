/** Checksums of the scripts and settings that are applied to a worker. */
export interface Revision {
    /** Covers the software, the files and the certificate on the machine. */
    readonly machine: string;
    /** Covers the labels and taints of the Node object. */
    readonly node: string;
}

/** The input of a pool's `rollout` Command: one line for each revision, followed by the workers that should have it. */
export function formatRevisions(revisions: ReadonlyMap<string, Revision>): string {
    const groups = new Map<string, string[]>();
    for (const [name, { machine, node }] of revisions) {
        const key = `machine=${machine} node=${node}`;
        groups.set(key, [...(groups.get(key) ?? []), name]);
    }
    return [...groups].map(([key, names]) => `${key} ${names.join(" ")}\n`).join("");
}

/** The inverse of `formatRevisions`. */
export function parseRevisions(text: string): Map<string, Revision> {
    return new Map(
        [...text.matchAll(/^machine=(\S+) node=(\S+) (.+)$/gm)].flatMap(([, machine = "", node = "", names = ""]) =>
            names.split(" ").map((name) => [name, { machine, node }] as const),
        ),
    );
}
