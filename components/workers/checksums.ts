/** Checksums of the intents of a worker's steps. */
export interface WorkerChecksums {
    /** Checksum of the machine's desired software, files and kubelet serving certificate. */
    readonly machine: string;
    /** Checksum of the Node object's desired labels and taints. */
    readonly node: string;
}

/**
 * Formats the workers' checksums as text, which becomes the `stdin` input of the pool's rollout resource.
 * Workers with the same checksums share a line, such as "machine=CHECKSUM node=CHECKSUM worker-1 worker-2".
 */
export function formatChecksums(checksums: ReadonlyMap<string, WorkerChecksums>): string {
    const groups = new Map<string, string[]>();
    for (const [name, { machine, node }] of checksums) {
        const key = `machine=${machine} node=${node}`;
        groups.set(key, [...(groups.get(key) ?? []), name]);
    }
    return [...groups].map(([key, names]) => `${key} ${names.join(" ")}\n`).join("");
}

/** The inverse of `formatChecksums`. */
export function parseChecksums(text: string): Map<string, WorkerChecksums> {
    return new Map(
        [...text.matchAll(/^machine=(\S+) node=(\S+) (.+)$/gm)].flatMap(([, machine = "", node = "", names = ""]) =>
            names.split(" ").map((name) => [name, { machine, node }] as const),
        ),
    );
}
