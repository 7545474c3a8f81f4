/** Fewer nodes are easy to follow by their steps. */
const leastNodes = 10;
const mostLines = 20;

/** Counts new nodes as they become members, and names those that did not. Takes, by node, whether it did. */
export async function tellJoins(
    joins: ReadonlyMap<string, Promise<boolean>>,
    tell: (line: string) => Promise<void>,
): Promise<void> {
    if (joins.size < leastNodes) {
        return;
    }
    const missing = new Set(joins.keys());
    const count = (): string => `${joins.size - missing.size} of ${joins.size} joined`;
    const every = Math.ceil(joins.size / mostLines);
    await Promise.all(
        [...joins].map(async ([node, hasJoined]) => {
            if (!(await hasJoined)) {
                return;
            }
            missing.delete(node);
            if (missing.size % every === 0) {
                await tell(count());
            }
        }),
    );
    if (missing.size > 0) {
        await tell(`${count()}; not ${[...missing].join(", ")}`);
    }
}
