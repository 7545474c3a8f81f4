import * as pulumi from "@pulumi/pulumi";
import { admin, loadBalancer } from "../../base/machinesInFront";
import { throwAll } from "../../base/problems";
import type { Connection } from "../machine/machine";
import { type Fingerprints, lostKeysProblem, trustedKeyNames } from "../pki/fingerprints";
import { neverRotated } from "../pki/versions";
import { configuredConnection } from "../platforms/hosts/identity";
import type { ClusterConfig } from "../../config/clusterConfig";
import { advise } from "./announce";
import { changeEffects } from "./changeEffects";
import type { ClusterFacts } from "./clusterFacts";
import { configDigest } from "./configDigest";
import {
    configuredDeletions,
    type Deletion,
    leavingNodes,
    splitConfirmations,
    unconfirmed,
} from "./deletionProtection";
import { type LiveCluster, readLiveCluster } from "./liveCluster";
import { localClaims } from "./localVolumes";
import { ownershipProblems } from "./ownership";
import type { LastOutputs } from "./remembered";
import { isRestored } from "./restores";
import type { ReadApi } from "./risks";
import type { SavedState } from "./savedState";
import { checkUpgrade } from "./upgradeCheck";

/** The inputs of the safety checks that run before an existing cluster is updated. */
export interface Update {
    readonly config: ClusterConfig;
    readonly releases?: readonly object[];
    readonly before: ClusterFacts;
    readonly after: ClusterFacts;
    readonly state: SavedState;
    readonly last: LastOutputs;
}

/** The result of the safety checks. It is saved in the stack outputs when `pulumi up` completes. */
export interface Approval {
    readonly serial: number;
    /** Fingerprints of the cluster's keys (such as the CA keys), used to detect a lost or changed key. */
    readonly keys: Fingerprints;
    /** The `confirmDeletion` entries to record as used, so that they cannot confirm a later deletion. */
    readonly confirmed: readonly string[];
}

/** A new cluster needs no safety checks, so its first `pulumi up` uses this value instead of calling `approve`. */
export const firstApproval: Approval = { serial: 1, keys: {}, confirmed: [] };

/**
 * Runs the safety checks before any resource is registered, and throws if one fails. They verify that the Pulumi state
 * matches the running cluster, and enforce `deletionProtection`. The cluster is contacted only if the update changes
 * something.
 */
export async function approve(update: Update, opts: pulumi.InvokeOptions): Promise<Approval> {
    const { config, before, after, state } = update;
    const confirmations = splitConfirmations(config.confirmDeletion, before.confirmed ?? []);
    // Do not check the keys that a key rotation is retiring: an interrupted update may already have deleted them.
    const trusted = trustedKeyNames(after.rotation ?? neverRotated);
    const allKeys = Object.entries({ ...state.keys, ...before.keys }).filter(([name]) => trusted.includes(name));
    const keys = Object.fromEntries(allKeys.filter(([name]) => !confirmations.valid.includes(name)));
    const lost = Object.keys(keys).filter((name) => state.keys[name] !== keys[name]);
    throwAll("this change", lost.length === 0 ? [] : [lostKeysProblem(lost)]);

    // Each change raises the revision number `serial`, so that outdated copies of the Pulumi state can be rejected.
    // Enabling `deletionProtection` counts as a change, so that a copy saved earlier cannot bypass the protection.
    // Disabling it does not count, so that it can be disabled even while the cluster is unreachable.
    const isChanged =
        configDigest(config, after, state.encryptionSeed, update.releases) !== state.digest ||
        (config.deletionProtection && before.deletionProtection !== true);
    const live = isChanged || changeEffects(before, after).length > 0 ? await inspect(update, opts) : undefined;
    throwAll("this change", live === undefined ? [] : ownershipProblems({ ...state, keys }, live));
    if (live?.api === "live" && before.kubernetesVersion !== after.kubernetesVersion && !isRestored(before, after)) {
        await approveUpgrade(update, opts);
    }

    const found = live === undefined ? [] : liveDeletions(update, live, pulumi.runtime.isDryRun());
    const deletions = [...configuredDeletions(before, after), ...found];
    // Check the previous value of `deletionProtection` too, so that one `pulumi up` cannot both turn the protection off
    // and delete nodes.
    const isProtected = config.deletionProtection || before.deletionProtection === true;
    throwAll("this change", isProtected ? unconfirmed(deletions, confirmations) : []);
    const hasLocalPath = [before, after].some(({ settings }) => settings.storage === "local-path");
    if (hasLocalPath && live?.api === "live" && !isRestored(before, after)) {
        throwAll("this change", unconfirmed(found, confirmations, "storage"));
    }
    for (const line of live === undefined ? [] : warnings(live, found)) {
        await advise(line, opts.parent);
    }
    const needed = new Set([...deletions.map(({ name }) => name), ...allKeys.map(([name]) => name)]);
    return {
        serial: state.serial + (isChanged ? 1 : 0),
        keys,
        confirmed: [...confirmations.used, ...new Set(confirmations.valid.filter((name) => needed.has(name)))].sort(),
    };
}

async function approveUpgrade(update: Update, opts: pulumi.InvokeOptions): Promise<void> {
    const read: ReadApi = async (paths) => {
        const { api, bodies = [] } = await inspect(update, opts, paths);
        if (api !== "live") {
            await advise(`the pre-upgrade checks could not read ${paths.join(", ")}`, opts.parent);
        }
        return bodies;
    };
    const result = await checkUpgrade(read, update.before.kubernetesVersion, update.after.kubernetesVersion);
    throwAll("this change", result.refusals);
    for (const line of result.warnings) {
        await advise(line, opts.parent);
    }
}

/**
 * Reads the running cluster over SSH, from the machine that normally runs kubectl. Falls back to the control planes.
 * Also tries the SSH logins in the stack configuration, because the logins in the Pulumi state may be outdated.
 */
function inspect(
    { config, before, after, state }: Update,
    opts: pulumi.InvokeOptions,
    paths: readonly string[] = [],
): Promise<LiveCluster> {
    const configured = [loadBalancer, admin, ...before.controlPlaneNodes]
        .filter((name) => before.machines?.[name] !== undefined)
        .flatMap((name): Connection | [] => configuredConnection(config, name) ?? []);
    return readLiveCluster(
        {
            groups: [state.admin, [...state.controlPlanes, ...configured]],
            kubeconfig: state.kubeconfig,
            withVolumes: paths.length === 0 && leavingNodes(before, after).length > 0,
            paths,
        },
        opts,
    );
}

/**
 * Lists the data in the running cluster that the update would lose, such as local volumes on a removed node. If no
 * machine is reachable, `pulumi up` assumes that such data exists. A preview lists nothing in that case, because
 * previews often run in CI jobs that cannot reach the machines.
 */
export function liveDeletions(
    { before, after, state, last }: Omit<Update, "config" | "state"> & { state: Pick<SavedState, "isRestoring"> },
    live: LiveCluster,
    isPreview: boolean,
): Deletion[] {
    if (live.api === "unreachable" && isPreview) {
        return [];
    }
    if (isRestored(before, after)) {
        const name = after.clusterName;
        const runs = live.api === "live" ? "is running" : "cannot be reached but may be running";
        const description = `the cluster ${name} ${runs}, and the restore discards its data; take a backup first`;
        return live.api === "down" || state.isRestoring ? [] : [{ name, description }];
    }
    return leavingNodes(before, after).flatMap((name) => {
        if (live.api !== "live") {
            return [
                {
                    name,
                    description: `${name} may hold local volumes, which cannot be checked because the API server is unreachable`,
                },
            ];
        }
        const claims = localClaims(live, last.nodes?.find((node) => node.name === name)?.nodeName ?? name);
        const description = `${name} holds the local volumes of ${claims.join(", ")}; the data of these PersistentVolumeClaims will not be moved to another machine`;
        return claims.length === 0 ? [] : [{ name, description }];
    });
}

function warnings({ api }: LiveCluster, found: readonly Deletion[]): string[] {
    const cause = api === "down" ? "the API server is unreachable" : "no machine is reachable over SSH";
    return api === "live"
        ? found.map(({ description }) => description)
        : [`${cause}, so the Pulumi state was not compared with the cluster and local volumes were not checked`];
}
