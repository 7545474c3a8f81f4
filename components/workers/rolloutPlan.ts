import type { Revision } from "./revisions";

/** A worker's entry in the ConfigMap that records the progress of rollouts. */
export interface WorkerRecord extends Revision {
    /** Identifies the worker's run of `kubeadm join`, to detect records left by an earlier node of the same name. */
    readonly join: string;
}

/**
 * A placeholder that overwrites a worker's recorded checksum before a change begins. If the change is interrupted, the
 * next rollout sees a mismatch and updates the worker, even if the user has reverted the configuration.
 */
export const pending = "pending";
/**
 * A placeholder that is stored in the rollout ConfigMap instead of a worker's checksum while the worker is being
 * updated. It means that the worker might be drained or only partly reconfigured.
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
