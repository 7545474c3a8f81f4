import type { WorkerChecksums } from "./checksums";

/** A worker's entry in the ConfigMap that records the progress of rollouts. */
export interface WorkerRecord extends WorkerChecksums {
    /** Identifies the worker's `kubeadm join`, to tell the worker apart from an earlier node of the same name. */
    readonly join: string;
}

/**
 * The status of a worker that is queued for an update. The status overwrites the worker's saved checksum, so the worker
 * stays queued even if the user reverts the settings.
 */
export const pending = "pending";
/**
 * The status of a worker during its update, when it may be drained or partly reconfigured. After an interruption, the
 * next rolling update starts with these workers.
 */
export const disrupted = "disrupted";

/**
 * What the rolling update does to a worker:
 * - `label`: sets only labels and taints.
 * - `add`: configures a worker that has just joined.
 * - `update`: reconfigures an existing worker, which may disrupt its pods.
 * - `resume`: finishes an interrupted `update`.
 */
export type Action = "none" | "label" | "add" | "update" | "resume";

/**
 * Decides what the rollout does to a worker. `isKnown` is true if the worker was already in the cluster at the end of
 * the last completed `pulumi up`.
 */
export function actionFor(desired: WorkerRecord, recorded: WorkerRecord | undefined, isKnown: boolean): Action {
    if (recorded?.join !== desired.join) {
        return isKnown ? "update" : "add";
    }
    if (recorded.machine !== desired.machine) {
        return recorded.machine === disrupted ? "resume" : "update";
    }
    return recorded.node === desired.node ? "none" : "label";
}
