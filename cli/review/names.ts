/** Lists names, with three or more consecutive ones as a range: `worker-1 to worker-40, gpu-1`. */
export function namesInShort(names: readonly string[]): string {
    const runs: string[][] = [];
    for (const name of names) {
        const run = runs.at(-1);
        if (run !== undefined && follows(run.at(-1) ?? "", name)) {
            run.push(name);
        } else {
            runs.push([name]);
        }
    }
    return runs.flatMap((run) => (run.length > 2 ? [`${run.at(0) ?? ""} to ${run.at(-1) ?? ""}`] : run)).join(", ");
}

/** Whether two names are consecutive, such as worker-2 and worker-3. */
function follows(name: string, next: string): boolean {
    const [, pool, number] = /^(.*-)(\d+)$/.exec(name) ?? [];
    return pool !== undefined && next === `${pool}${String(Number(number) + 1)}`;
}

/** Compares names in natural order: worker-2 before worker-10. */
export function byNumber(one: string, other: string): number {
    return one.localeCompare(other, "en", { numeric: true });
}

/** Orders changes by their first node's name. They need sorting because Pulumi's step order varies between runs. */
export function byFirstNode(one: { nodes: readonly string[] }, other: { nodes: readonly string[] }): number {
    return byNumber(one.nodes[0] ?? "", other.nodes[0] ?? "");
}

/** Prefixes a line with the name of the cluster that it is about, if one is given. */
export function inCluster(cluster: string | undefined, line: string): string {
    return cluster === undefined ? line : `[${cluster}] ${line}`;
}
