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

/** The values that a completed `pulumi up` saves in the stack outputs for the next update's safety checks. */
export interface Approval {
    readonly serial: number;
    /** Fingerprints of the cluster's keys (such as the CA keys), used to detect a lost or changed key. */
    readonly keys: Fingerprints;
    /**
     * The entries of the config key `confirmDeletion` that have already allowed a deletion and cannot allow another.
     */
    readonly confirmed: readonly string[];
}

/** The initial values for the first `pulumi up`, which has no earlier state to check. */
export const firstApproval: Approval = { serial: 1, keys: {}, confirmed: [] };

/**
 * Throws if the Pulumi state does not match the running cluster, or if the update violates `deletionProtection`.
 * Runs before any resource is registered. Contacts the cluster only if the update changes something.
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

    // Each change raises `serial`, the state's revision number, so that `pulumi up` refuses older copies of the state.
    // Turning `deletionProtection` on counts as a change, because an older copy would bypass the protection.
    // Turning it off does not count, because that must be possible while the cluster is unreachable.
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
 * Reads what the safety checks need from the running cluster, by running kubectl over SSH.
 *
 * @param paths - additional Kubernetes API paths to GET
 */
function inspect(
    { config, before, after, state }: Update,
    opts: pulumi.InvokeOptions,
    paths: readonly string[] = [],
): Promise<LiveCluster> {
    // Also try the SSH logins from the stack configuration, because those in the Pulumi state may be outdated.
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

/** Lists the data in the running cluster that the update would lose, such as local volumes on a removed node. */
export function liveDeletions(
    { before, after, state, last }: Omit<Update, "config" | "state"> & { state: Pick<SavedState, "isRestoring"> },
    live: LiveCluster,
    isPreview: boolean,
): Deletion[] {
    // Previews in CI often have no access to the cluster. Leave the data-loss check to `pulumi up` in that case.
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
        const description =
            `${name} holds the local volumes of ${claims.join(", ")}; ` +
            "the data of these PersistentVolumeClaims will not be moved, and is lost if the machine is deleted";
        return claims.length === 0 ? [] : [{ name, description }];
    });
}

function warnings({ api }: LiveCluster, found: readonly Deletion[]): string[] {
    const cause = api === "down" ? "the API server is unreachable" : "no machine is reachable over SSH";
    return api === "live"
        ? found.map(({ description }) => description)
        : [`${cause}, so the checks for an outdated Pulumi state and for local volumes were skipped`];
}
