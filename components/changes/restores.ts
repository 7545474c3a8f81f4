import { compareVersions } from "../../config/values/version";
import type { PlatformTraits } from "../../config/platformTraits";
import type { Effect } from "../../config/effects";
import { dataLoss } from "./dataLoss";

/** The history of etcd restores, saved in the stack outputs. The config key `restoreFrom` triggers a restore. */
export interface Restore {
    /** The value of the config key `restoreFrom` when the stack outputs were saved; empty if unset. */
    readonly from: string;
    /** The number of restores so far. */
    readonly count: number;
    /** Identifies the last restore, as "<count>: <snapshot>, sha256 <checksum>"; empty if there was none. */
    readonly origin: string;
}

/** The initial value, for a cluster that was never restored. */
export const neverRestored: Restore = { from: "", count: 0, origin: "" };

/** Whether the user requests an etcd restore, by setting `restoreFrom` to a new, non-empty value (`from`). */
export function asksForRestore(before: Restore, from: string): boolean {
    return from !== "" && from !== before.from;
}

/** Returns the restore history to save after this `pulumi up`. */
export function restoreAfter(before: Restore, from: string, checksum: string): Restore {
    if (!asksForRestore(before, from)) {
        return { ...before, from };
    }
    const count = before.count + 1;
    // `origin` is the ID of this restore, and a new ID makes Pulumi rebuild all machines. A retry with the same
    // snapshot gets the same ID, so machines that were already rebuilt are kept.
    return { from, count, origin: `${count}: ${from}, sha256 ${checksum.slice(0, 12)}` };
}

/** The fields of `ClusterFacts` that are needed to validate an etcd restore. */
export interface RestoredCluster {
    readonly restore: Restore;
    readonly kubernetesVersion: string;
    readonly controlPlaneNodes: readonly string[];
    readonly workerNodes: readonly string[];
    readonly etcdNodes: readonly string[];
}

/** The names of all external etcd members and all nodes. */
export function namesOf({
    etcdNodes,
    controlPlaneNodes,
    workerNodes,
}: Pick<RestoredCluster, "etcdNodes" | "controlPlaneNodes" | "workerNodes">): string[] {
    return [...etcdNodes, ...controlPlaneNodes, ...workerNodes];
}

/** The names of the machines that hold etcd's data. */
export function etcdMembers({ etcdNodes, controlPlaneNodes }: RestoredCluster): readonly string[] {
    return etcdNodes.length > 0 ? etcdNodes : controlPlaneNodes;
}

/** Reasons to refuse the restore in this `pulumi up`, each with a safe alternative. */
export function restoreRules(before: RestoredCluster, after: RestoredCluster): string[] {
    if (!isRestored(before, after)) {
        return [];
    }
    const stay = namesOf(after);
    const gone = namesOf(before).filter((name) => !stay.includes(name));
    return [
        ...(compareVersions(after.kubernetesVersion, before.kubernetesVersion) > 0
            ? ["restoreFrom: a restore and an upgrade cannot be combined in one update; restore first, then upgrade"]
            : []),
        ...(gone.length === 0
            ? []
            : [
                  `restoreFrom: an etcd restore and the removal of nodes (${gone.join(", ")}) cannot be combined in one update; ` +
                      "restore first, then remove the nodes",
              ]),
    ];
}

/** The text shown instead of a list of machine names when a change affects every machine. */
export const allMachines = "all machines";

/**
 * Describes to the user what an etcd restore does to the machines and which data is lost. `moved` lists the nodes that
 * move to a different host in the same update.
 */
export function restoreEffect({ clears }: Pick<PlatformTraits, "clears">, moved: readonly string[]): Effect {
    const { dataLost } = dataLoss("controlPlane", clears ? "reused" : "deleted");
    const leftBehind =
        moved.length === 0 ? "" : `; the local volumes of ${moved.join(", ")} are left behind on the old machine`;
    return {
        nodes: [allMachines],
        text:
            `they are ${clears ? "reset and set up again" : "replaced"}, including the load balancer and the etcd machines; ` +
            "the cluster's data is restored from the snapshot",
        cause: "restoreFrom",
        api: "clusterOutage",
        dataLost: `everything written to etcd after the snapshot, ${dataLost}${leftBehind}`,
        irreversible: true,
    };
}

/** Whether this `pulumi up` rebuilds the cluster from an etcd snapshot. */
export function isRestored(before: Pick<RestoredCluster, "restore">, after: Pick<RestoredCluster, "restore">): boolean {
    return before.restore.origin !== after.restore.origin;
}
