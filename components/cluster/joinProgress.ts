/** The smallest number of new nodes for which progress is logged. With fewer, Pulumi's own output is easy to follow. */
const minNodes = 10;
const maxLines = 20;

/**
 * Logs a running count of the new nodes that have joined. At the end, lists the nodes that failed to join. `joins` maps
 * each node name to whether the join succeeded.
 */
export async function logJoinProgress(
    joins: ReadonlyMap<string, Promise<boolean>>,
    log: (line: string) => Promise<void>,
): Promise<void> {
    if (joins.size < minNodes) {
        return;
    }
    const missing = new Set(joins.keys());
    const count = (): string => `${joins.size - missing.size} of ${joins.size} joined`;
    const every = Math.ceil(joins.size / maxLines);
    await Promise.all(
        [...joins].map(async ([node, hasJoined]) => {
            if (!(await hasJoined)) {
                return;
            }
            missing.delete(node);
            if (missing.size % every === 0) {
                await log(count());
            }
        }),
    );
    if (missing.size > 0) {
        await log(`${count()}; not joined: ${[...missing].join(", ")}`);
    }
}
