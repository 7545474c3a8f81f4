import type { Revision } from "./revisions";

/** A worker's entry in the ConfigMap that records the progress of rollouts. */
export interface WorkerRecord extends Revision {
    /** Identifies the worker's `kubeadm join`, to distinguish this worker from an earlier node of the same name. */
    readonly join: string;
}

/**
 * The status of a worker that is waiting to be updated. When a rollout starts, it writes this value to the ConfigMap in
 * place of the worker's checksum. The value never matches a real checksum, so if the rollout is interrupted, the next
 * one still updates the worker, even if the user has reverted the configuration.
 */
export const pending = "pending";
/**
 * Marks a worker whose update has begun. It replaces `pending` in the ConfigMap. If the rollout is interrupted, the
 * next one starts with this worker, which may still be drained or only partly reconfigured.
 */
export const disrupted = "disrupted";

/**
 * What the rollout does to a worker. `add` configures a new worker. `update` applies a change that may disrupt pods.
 * `resume` finishes an interrupted update. `label` sets only labels and taints.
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
