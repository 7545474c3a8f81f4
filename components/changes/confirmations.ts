/* The entries of the config key `confirmDeletion`. */
import type { ClusterFacts } from "./clusterFacts";
import type { Deletion } from "./deletions";

export interface Confirmations {
    /** The plain names that an earlier `pulumi up` has consumed. */
    readonly used: readonly string[];
    /** The plain names that are still available. Each allows one deletion that is not a repeat. */
    readonly valid: readonly string[];
    /** The names from entries of the form NAME@SERIAL that have the current serial. They allow repeats too. */
    readonly current: readonly string[];
    /** The serial of the last completed update. It stays the same while a failed update is retried. */
    readonly serial: number;
}

export function splitConfirmations(
    listed: readonly string[],
    { confirmed = [], serial = 0 }: Pick<ClusterFacts, "confirmed" | "serial">,
): Confirmations {
    const plain = listed.filter((entry) => !entry.includes("@"));
    const count = (names: readonly string[], name: string): number => names.filter((each) => each === name).length;
    const isUsed = (name: string, index: number): boolean =>
        count(plain.slice(0, index), name) < count(confirmed, name);
    return {
        used: plain.filter(isUsed),
        valid: plain.filter((name, index) => !isUsed(name, index)),
        current: listed.flatMap((entry) => new RegExp(`^(\\S+?) *@ *${serial}$`).exec(entry)?.[1] ?? []),
        serial,
    };
}

/** Returns an error message, prefixed with `key`, for each deletion that `confirmDeletion` does not allow. */
export function unconfirmed(
    deletions: readonly Deletion[],
    { used, valid, current, serial }: Confirmations,
    key = "deletionProtection",
): string[] {
    return deletions
        .filter(({ name, isRepeat }) => !current.includes(name) && (isRepeat || !valid.includes(name)))
        .map(({ name, description, isRepeat }) => {
            const cause = isRepeat
                ? "this repeats an earlier request, perhaps from an old stack file; "
                : used.includes(name)
                  ? `an earlier update has used the entry ${name}; `
                  : "";
            const entry = cause === "" ? name : `${name}@${serial}`;
            return `${key}: ${description}; ${cause}if this is intended, add ${entry} to confirmDeletion`;
        });
}

/** The plain entries that count as used after an update that concerns `names`, whether or not it needed them. */
export function usedAfter({ used, valid }: Confirmations, names: readonly string[]): string[] {
    return [...used, ...new Set(valid.filter((name) => names.includes(name)))].sort();
}

/** The entry that discards the claim of an unfinished update. */
export function entryForClaim(claim: string): string {
    return `claim-${claim}`;
}

/** The claims that the user has given up, because the state that made them is lost. */
export function discardedClaims(listed: readonly string[]): string[] {
    return listed.flatMap((entry) => /^claim-(\d+-[0-9a-f]+)$/.exec(entry)?.[1] ?? []);
}

/** As NAME@SERIAL, lets an update go on although it could not save a snapshot of etcd. */
export const withoutSnapshot = "without-snapshot";
