import { poolOfName } from "../../config/pools";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { replacedNodes } from "./replacements";
import { etcdMembers, isRestored } from "./restores";

/**
 * A change that loses data. With `deletionProtection` on, the user must list `name` in `confirmDeletion` to allow it.
 */
export interface Deletion {
    readonly name: string;
    /** A clause for the error message, such as "the pool gpu would lose all of its nodes". */
    readonly description: string;
}

/** The nodes whose machine is removed or replaced, not counting replacements caused by an etcd restore. */
export function leavingNodes(before: ClusterFacts, after: ClusterFacts): string[] {
    const [replaced, remaining] = [replacedNodes(before, after), knownNodes(after)];
    return isRestored(before, after)
        ? []
        : knownNodes(before).filter((name) => replaced.includes(name) || !remaining.includes(name));
}

/** Finds the worker pools and etcd members that the new configuration deletes. Does not query the cluster. */
export function configuredDeletions(before: ClusterFacts, after: ClusterFacts): Deletion[] {
    const [members, remaining] = [etcdMembers(before), etcdMembers(after)];
    const shrinks = `etcd would shrink from ${members.length} members to ${remaining.length}`;
    return [
        ...workerPools(before)
            .filter((pool) => !workerPools(after).includes(pool))
            .map((name) => ({ name, description: `the pool ${name} would lose all of its nodes` })),
        ...members
            .filter((name) => !remaining.includes(name))
            .map((name) => ({ name, description: `${shrinks} and lose ${name}` })),
    ];
}

function workerPools({ workerNodes, autoscalingPools }: ClusterFacts): string[] {
    return [...new Set([...workerNodes.map(poolOfName), ...autoscalingPools])];
}

/**
 * Each entry of the config key `confirmDeletion` allows one deletion. Splits the entries into those that an earlier
 * `pulumi up` has consumed (`used`) and those that are still available (`valid`).
 */
export function splitConfirmations(
    listed: readonly string[],
    usedBefore: readonly string[],
): { readonly used: string[]; readonly valid: string[] } {
    const count = (names: readonly string[], name: string): number => names.filter((each) => each === name).length;
    const isUsed = (name: string, index: number): boolean =>
        count(listed.slice(0, index), name) < count(usedBefore, name);
    return { used: listed.filter(isUsed), valid: listed.filter((name, index) => !isUsed(name, index)) };
}

/** Returns an error message, prefixed with `key`, for each deletion that `confirmDeletion` does not allow. */
export function unconfirmed(
    deletions: readonly Deletion[],
    { used, valid }: ReturnType<typeof splitConfirmations>,
    key = "deletionProtection",
): string[] {
    return deletions
        .filter(({ name }) => !valid.includes(name))
        .map(
            ({ name, description }) =>
                `${key}: ${description}; if this is intended, add ${name} to confirmDeletion` +
                (used.includes(name) ? " once more, as a duplicate entry, because each entry works only once" : ""),
        );
}
