/* Finds the data that an update loses. */
import { knownNodes } from "./clusterFacts";
import type { LiveCluster } from "./liveCluster";
import { localClaims } from "./localVolumes";
import type { LastOutputs } from "./remembered";
import { replacedNodes } from "./replacements";
import { carriedOut, restoreRequests, workerPools } from "./requests";
import { etcdMembers, isRestored } from "./restores";
import { discardsEtcd, revertedNodes, type Transition } from "./unfinished";

/** A change that loses data. With `deletionProtection` on, `confirmDeletion` must name it. */
export interface Deletion {
    readonly name: string;
    /** A clause for the error message, such as "the pool gpu would lose all of its nodes". */
    readonly description: string;
    /** Whether the stack has carried out the same request before. */
    readonly isRepeat: boolean;
}

/** The nodes whose machine is removed or replaced, not counting replacements caused by an etcd restore. */
export function leavingNodes(transition: Transition): string[] {
    const { before, after } = transition;
    const [replaced, remaining] = [replacedNodes(before, after), knownNodes(after)];
    const leaving = knownNodes(before).filter((name) => replaced.includes(name) || !remaining.includes(name));
    return [...new Set([...(isRestored(before, after) ? [] : leaving), ...revertedNodes(transition)])];
}

/** The worker pools and etcd members that the new configuration deletes. */
export function configuredDeletions({ before, after }: Transition): Deletion[] {
    const [members, remaining] = [etcdMembers(before), etcdMembers(after)];
    const shrinks = `etcd would shrink from ${members.length} members to ${remaining.length}`;
    return [
        ...workerPools(before)
            .filter((pool) => !workerPools(after).includes(pool))
            .map((name) => ({ name, description: `the pool ${name} would lose all of its nodes` })),
        ...members
            .filter((name) => !remaining.includes(name))
            .map((name) => ({ name, description: `${shrinks} and lose ${name}` })),
    ].map((each) => ({ ...each, isRepeat: carriedOut(before).includes(`remove ${each.name}`) }));
}

/** The data in the running cluster that the update would lose, such as local volumes on a removed node. */
export function liveDeletions(
    update: Transition & { readonly last: LastOutputs },
    live: LiveCluster,
    isPreview: boolean,
): Deletion[] {
    const { before, after, last } = update;
    const done = carriedOut(before);
    // Previews in CI often have no access to the cluster. Leave the check to `pulumi up` in that case.
    const isDeferred = live.api === "unreachable" && isPreview;
    if (discardsEtcd(update)) {
        const name = after.clusterName;
        const isRepeat = restoreRequests(after.restore).some((request) => done.includes(request));
        const runs = live.api === "live" ? "is running" : "cannot be reached but may be running";
        const description = `the cluster ${name} ${runs}, and the restore discards its data`;
        // A rescue needs no confirmation, but an old stack file during an outage is no rescue.
        return isRepeat || (live.api !== "down" && !isDeferred) ? [{ name, description, isRepeat }] : [];
    }
    const [remaining, reverted] = [knownNodes(after), revertedNodes(update)];
    return (isDeferred ? [] : leavingNodes(update)).flatMap((name) => {
        const isRepeat = remaining.includes(name)
            ? done.includes(`replace ${name}`) || reverted.includes(name)
            : done.includes(`remove ${name}`);
        const description = volumesOf(name, last.nodes?.find((node) => node.name === name)?.nodeName ?? name, live);
        return description === undefined ? [] : [{ name, description, isRepeat }];
    });
}

function volumesOf(name: string, nodeName: string, live: LiveCluster): string | undefined {
    if (live.api !== "live") {
        return `${name} may hold local volumes, which cannot be checked because the API server is unreachable`;
    }
    const claims = localClaims(live, nodeName);
    return claims.length === 0
        ? undefined
        : `${name} holds the local volumes of ${claims.join(", ")}; ` +
              "the data of these PersistentVolumeClaims will not be moved, and is lost if the machine is deleted";
}

/** Whether the update discards etcd's data, shrinks etcd, or replaces more members than etcd can lose at once. */
export function endangersEtcd(transition: Transition): boolean {
    const { before, after } = transition;
    if (isRestored(before, after)) {
        return discardsEtcd(transition);
    }
    const members = etcdMembers(before);
    const replaced = replacedNodes(before, after).filter((name) => members.includes(name));
    return etcdMembers(after).length < members.length || replaced.length * 2 >= members.length;
}
