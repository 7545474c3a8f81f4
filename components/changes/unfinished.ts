/* What updates that failed or were killed have already done. The stack output `facts` does not show that. */
import type { SavedAttempt } from "./claims";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { requestsOf } from "./requests";
import { isRestored, namesOf } from "./restores";
import type { SavedState } from "./savedState";

/** A change of a running cluster, and the state that it starts from. */
export interface Transition {
    readonly before: ClusterFacts;
    readonly after: ClusterFacts;
    readonly state: Pick<SavedState, "attempt" | "origin" | "machineOf" | "hasMachine">;
}

/** The state's last attempt to change the cluster, unless it has completed. */
export function unfinishedAttempt({ before, state: { attempt } }: Transition): SavedAttempt | undefined {
    return attempt !== undefined && attempt.serial > (before.serial ?? 0) ? attempt : undefined;
}

/** The requests for removals that have not happened yet. Pulumi deletes resources only after it has stored `facts`. */
export function pendingRemovals({ after, state }: Transition): string[] {
    return (state.attempt?.requests ?? []).filter((request) => {
        const [, name] = /^remove (.+-\d+)$/.exec(request) ?? [];
        return name !== undefined && !namesOf(after).includes(name) && state.hasMachine(name);
    });
}

/** Whether the update replaces etcd's data with a snapshot. False if an earlier attempt has already discarded them. */
export function discardsEtcd(transition: Transition): boolean {
    const { before, after, state } = transition;
    const isDiscarded =
        state.origin === undefined ? hasRestoreBegun(transition) : state.origin === after.restore.origin;
    return isRestored(before, after) && !isDiscarded;
}

/** Whether the cluster was initialized again, or a control plane has lost its machine without being replaced. */
function hasRestoreBegun(transition: Transition): boolean {
    const { before, state } = transition;
    const { requests = [] } = unfinishedAttempt(transition) ?? {};
    const isReset = (name: string): boolean =>
        !requests.some((request) => request.endsWith(` ${name}`)) &&
        ![undefined, state.machineOf(name)].includes(before.admissions?.[name]?.machine);
    return ![undefined, before.restore.origin].includes(state.origin) || before.controlPlaneNodes.some(isReset);
}

/** The nodes that have joined in an unfinished update, and whose new machine is reset because of an edit since. */
export function revertedNodes(transition: Transition): string[] {
    const { before, after, state } = transition;
    const [earlier, current] = [unfinishedAttempt(transition)?.requests ?? [], requestsOf(before, after)];
    if (isRestored(before, after) && state.origin !== after.restore.origin) {
        return [];
    }
    const dropped = earlier.filter((each) => /^(add|replace|reset) /.test(each) && !current.includes(each));
    const added = current.filter((each) => each.startsWith("replace ") && !earlier.includes(each));
    const names = new Set([...dropped, ...added].map((request) => request.replace(/^\w+ /, "")));
    const hasJoined = (name: string): boolean =>
        ![undefined, before.admissions?.[name]?.machine].includes(state.machineOf(name));
    return earlier.length === 0 ? [] : [...names].filter((name) => hasJoined(name) && !before.etcdNodes.includes(name));
}

/** The requests of this attempt, after those of the unfinished attempts before it. */
export function attemptedRequests(transition: Transition): string[] {
    const { before, after } = transition;
    const remaining = knownNodes(after);
    const reverts = revertedNodes(transition).map((name) => `${remaining.includes(name) ? "reset" : "remove"} ${name}`);
    const current = new Set([...requestsOf(before, after), ...reverts, ...pendingRemovals(transition)]);
    return [...(unfinishedAttempt(transition)?.requests ?? []).filter((each) => !current.has(each)), ...current];
}

/** Refuses to drop a restore that has reached a control plane. That would reset all machines, and restore nothing. */
export function abandonedRestoreRules(transition: Transition): string[] {
    const { before, after } = transition;
    const snapshot = (unfinishedAttempt(transition)?.requests ?? [])
        .flatMap((request) => /^restore (?!sha256 )(.*)$/s.exec(request)?.[1] ?? [])
        .at(-1);
    return snapshot === undefined || !hasRestoreBegun(transition) || isRestored(before, after)
        ? []
        : [
              `restoreFrom: a restore has already reset machines, and cannot be cancelled; set restoreFrom to ${snapshot} again, or to another snapshot`,
          ];
}
