/*
 * Each attempt to change a cluster has a claim, such as "7-3fa2c91b": the serial that it will record, and a random
 * number. The Pulumi state stores the claim before the cluster does. So a claim that a state does not know was made
 * from another copy of that state (ADR 39).
 */

/** Stands for the claim of a state or cluster that has none, because a release up to 0.2.0 updated it last. */
export const noClaim = "none";

/** An attempt to change the cluster, as the Pulumi state stores it before the first step. */
export interface Attempt {
    readonly serial: number;
    /** The claims that the cluster may hold before this attempt. Empty for the first update, which accepts any. */
    readonly follows: readonly string[];
    /** What this attempt and the unfinished ones before it have asked for; see requests.ts. */
    readonly requests: readonly string[];
}

export interface SavedAttempt extends Attempt {
    readonly claim: string;
}

/** The claims that a state may find in its cluster. */
export function ownClaims(attempt: SavedAttempt | undefined): string[] {
    return attempt === undefined ? [noClaim] : [...attempt.follows, attempt.claim];
}

/** What tells the copies of a Pulumi state apart. */
export interface StateCopy {
    readonly serial: number;
    readonly digest: string;
    readonly claims: readonly string[];
}

/** Why a copy of the state is not the one that the cluster follows. */
export interface Conflict {
    readonly what: string;
    /** The claim of the other copy's update, if that has not finished. */
    readonly unfinished?: string;
}

/**
 * Compares a state with the data of the ConfigMap `pulumi-kubeadm-state`, and with `lock`: the claim of an unfinished
 * update, which the admin machine keeps for times when the API is down.
 */
export function conflictOf(
    state: StateCopy,
    record: Readonly<Record<string, string>> | undefined,
    lock?: string,
): Conflict | undefined {
    const { serial = "0", digest = state.digest, claim = noClaim } = record ?? {};
    if (Number(serial) > state.serial) {
        return {
            what: `this Pulumi state is outdated: its serial (revision number) is ${state.serial}, but the cluster has recorded serial ${serial}`,
        };
    }
    const isForeign = record !== undefined && !state.claims.includes(claim);
    const isUnfinished = parseInt(claim) > Number(serial);
    if ((isForeign && !isUnfinished) || (Number(serial) === state.serial && digest !== state.digest)) {
        return {
            what: `the cluster was updated from another copy of this Pulumi state, which recorded serial ${serial}`,
        };
    }
    const unfinished = isForeign ? claim : lock;
    return unfinished === undefined || state.claims.includes(unfinished)
        ? undefined
        : {
              what: `an update from another copy of this Pulumi state has claimed serial ${parseInt(unfinished)}, and is still running or was interrupted`,
              unfinished,
          };
}
