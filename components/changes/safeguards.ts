import { isDeepStrictEqual } from "node:util";
import { versionsOf } from "../../config/software";
import { listInShort, throwAll } from "../../base/problems";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { SnapshotContent } from "../etcd/snapshotContent";
import { type Fingerprints, lostKeysProblem, trustedKeyNames } from "../pki/fingerprints";
import { neverRotated } from "../pki/versions";
import { changeEffects } from "./changeEffects";
import { type Attempt, noClaim, ownClaims } from "./claims";
import type { ClusterLink } from "./clusterLink";
import { configDigest } from "./configDigest";
import { discardedClaims, splitConfirmations, unconfirmed, usedAfter } from "./confirmations";
import { configuredDeletions, leavingNodes, liveDeletions } from "./deletions";
import type { LiveCluster } from "./liveCluster";
import { ownershipProblems } from "./ownership";
import type { LastOutputs } from "./remembered";
import { carriedOut, requestsOf } from "./requests";
import { isRestored } from "./restores";
import type { ReadApi } from "./risks";
import type { SavedState } from "./savedState";
import {
    abandonedRestoreRules,
    attemptedRequests,
    pendingRemovals,
    type Transition,
    unfinishedAttempt,
} from "./unfinished";
import { checkUpgrade } from "./upgradeCheck";

/** The inputs of the safety checks that run before an existing cluster is updated. */
export interface Update extends Transition {
    readonly config: ClusterConfig;
    readonly releases?: readonly object[];
    readonly state: SavedState;
    readonly last: LastOutputs;
    /** The snapshot that the update restores, if any. */
    readonly restored?: SnapshotContent | undefined;
}

/** The result of the safety checks. */
export interface Approval {
    readonly serial: number;
    /** Fingerprints of the cluster's keys (such as the CA keys), used to detect a lost or changed key. */
    readonly keys: Fingerprints;
    /** What `facts` says once the update has completed; see `ClusterFacts`. */
    readonly history: { readonly confirmed: readonly string[]; readonly carriedOut?: readonly string[] };
    /** The state's last attempt again, if the update changes nothing. */
    readonly attempt: Attempt;
    /** What the cluster answered. Absent if the update changes nothing, or is the first. */
    readonly live?: LiveCluster;
}

/** The values for the first `pulumi up`, which has no earlier state to check. */
export function firstApproval(serial = 1): Approval {
    return { serial, keys: {}, history: { confirmed: [] }, attempt: { serial, follows: [], requests: [] } };
}

/**
 * Throws if the Pulumi state does not match the running cluster, or if the update violates `deletionProtection`.
 * Runs before any resource is registered. Contacts the cluster only if the update changes something.
 */
export async function approve(update: Update, cluster: ClusterLink): Promise<Approval> {
    const { before, after, state } = update;
    const keys = requiredKeys(update);
    const lost = Object.keys(keys).filter((name) => state.keys[name] !== keys[name]);
    throwAll("this change", lost.length === 0 ? abandonedRestoreRules(update) : [lostKeysProblem(lost)]);
    if (state.attempt !== undefined && !isChanged(update)) {
        return { serial: state.serial, keys, history: historyAfter(update, []), attempt: state.attempt };
    }

    const live = await cluster.read({ withVolumes: leavingNodes(update).length > 0 });
    const attempt = nextAttempt(update);
    requireOwnership(update, attempt.follows, live);
    const isUpgrade = before.kubernetesVersion !== after.kubernetesVersion || newContainerd(update) !== undefined;
    if (live.api === "live" && isUpgrade && !isRestored(before, after)) {
        await approveUpgrade(update, cluster);
    }
    for (const line of [...approveDeletions(update, live, cluster.isPreview), ...repeatWarnings(update)]) {
        await cluster.warn(line);
    }
    return { serial: attempt.serial, keys, history: historyAfter(update, attempt.requests), attempt, live };
}

/** Throws if the cluster follows another state. `claims` are those that it may hold. */
export function requireOwnership(update: Update, claims: readonly string[], live: LiveCluster): void {
    const { state, restored } = update;
    // A restore that stopped during `kubeadm init` has left the record that came with the snapshot.
    const isFromSnapshot = state.origin === undefined && isDeepStrictEqual(live.record, restored?.record);
    const seen = isFromSnapshot ? { ...live, record: undefined } : live;
    throwAll("this change", ownershipProblems({ ...state, claims, keys: requiredKeys(update) }, seen));
}

/** The keys that must not change. An interrupted update may already have deleted those that a rotation retires. */
function requiredKeys({ config, before, after, state }: Update): Fingerprints {
    const { valid, current } = splitConfirmations(config.confirmDeletion, before);
    const names = trustedKeyNames(after.rotation ?? neverRotated).filter(
        (key) => ![...valid, ...current].includes(key),
    );
    return Object.fromEntries(Object.entries({ ...state.keys, ...before.keys }).filter(([key]) => names.includes(key)));
}

/**
 * Whether the update needs a new serial. Turning `deletionProtection` on does, because an older copy of the state would
 * bypass the protection. Turning it off does not, because that must be possible while the cluster is unreachable.
 */
function isChanged(update: Update): boolean {
    const { config, before, after, state, releases } = update;
    return (
        unfinishedAttempt(update) !== undefined ||
        pendingRemovals(update).length > 0 ||
        configDigest(config, after, state.encryptionSeed, releases) !== state.digest ||
        (config.deletionProtection && before.deletionProtection !== true) ||
        changeEffects(before, after).length > 0
    );
}

function nextAttempt(update: Update): Attempt {
    const { config, state } = update;
    const unfinished = unfinishedAttempt(update);
    // An unfinished attempt may have stopped before or after its claim reached the cluster.
    const own = unfinished === undefined ? [state.attempt?.claim ?? noClaim] : ownClaims(unfinished);
    return {
        serial: state.serial + 1,
        follows: [...new Set([...own, ...discardedClaims(config.confirmDeletion)])],
        requests: attemptedRequests(update),
    };
}

function historyAfter(update: Update, requests: readonly string[]): Approval["history"] {
    const { config, before, after, state } = update;
    const names = requests.flatMap((each) =>
        each.startsWith("restore ") ? after.clusterName : (/^(?:replace|remove) (.*)/.exec(each)?.[1] ?? []),
    );
    const keyNames = Object.keys({ ...state.keys, ...before.keys });
    const confirmed = usedAfter(splitConfirmations(config.confirmDeletion, before), [...names, ...keyNames]);
    const done = carriedOut(before, requests);
    return done.length === 0 ? { confirmed } : { confirmed, carriedOut: done };
}

/** Throws if a deletion lacks its confirmation. Returns warnings. */
function approveDeletions(update: Update, live: LiveCluster, isPreview: boolean): string[] {
    const { config, before, after } = update;
    const confirmations = splitConfirmations(config.confirmDeletion, before);
    const found = liveDeletions(update, live, isPreview);
    // The previous value counts too, so that one `pulumi up` cannot both turn the protection off and delete nodes.
    if (config.deletionProtection || before.deletionProtection === true) {
        throwAll("this change", unconfirmed([...configuredDeletions(update), ...found], confirmations));
    }
    if (live.api !== "live") {
        const cause = live.api === "down" ? "the API server is unreachable" : "no machine is reachable over SSH";
        return [`${cause}, so the checks for an outdated Pulumi state and for local volumes were skipped`];
    }
    if ([before, after].some(({ settings }) => settings.storage === "local-path") && !isRestored(before, after)) {
        const volumes = found.map((each) => ({ ...each, isRepeat: false }));
        throwAll("this change", unconfirmed(volumes, confirmations, "storage"));
    }
    return found.map(({ description }) => description);
}

function repeatWarnings({ before, after }: Transition): string[] {
    const done = carriedOut(before);
    const repeats = requestsOf(before, after).filter((request) => done.includes(request));
    return repeats.length === 0
        ? []
        : [`this update repeats an earlier request (${listInShort(repeats, 3)}); check that the stack file is current`];
}

function newContainerd({ before, after }: Transition): string | undefined {
    const { containerd } = versionsOf(after);
    return containerd === versionsOf(before).containerd ? undefined : containerd;
}

async function approveUpgrade(update: Transition, cluster: ClusterLink): Promise<void> {
    const { before, after } = update;
    const read: ReadApi = async (paths) => {
        const { api, bodies = [] } = await cluster.read({ paths });
        if (api !== "live") {
            await cluster.warn(`the pre-upgrade checks could not read ${paths.join(", ")}`);
        }
        return bodies;
    };
    const result = await checkUpgrade(read, before.kubernetesVersion, after.kubernetesVersion, newContainerd(update));
    throwAll("this change", result.refusals);
    for (const line of result.warnings) {
        await cluster.warn(line);
    }
}
