import type { Revision } from "./revisions";

/** A worker's entry in the ConfigMap that records the progress of rollouts. */
export interface WorkerRecord extends Revision {
    /** Identifies one run of `kubeadm join`. An entry with another value is left over from an earlier node. */
    readonly join: string;
}

/**
 * Saved instead of a checksum before a change begins. If the change is interrupted, the next rollout then updates the
 * worker even if the configuration was reverted.
 */
export const pending = "pending";
/** Like `pending`, for a machine that may already be drained or half reconfigured. */
export const disrupted = "disrupted";

/**
 * What a worker needs. `add`: its first configuration. `update`: a change that may disrupt its pods. `resume`: the rest
 * of such a change. `label`: only labels and taints.
 */
export type Action = "none" | "label" | "add" | "update" | "resume";

/** `isKnown` says whether the worker was a node after the last completed `pulumi up`. */
export function actionFor(desired: WorkerRecord, recorded: WorkerRecord | undefined, isKnown: boolean): Action {
    if (recorded?.join !== desired.join) {
        return isKnown ? "update" : "add";
    }
    if (recorded.machine !== desired.machine) {
        return recorded.machine === disrupted ? "resume" : "update";
    }
    return recorded.node === desired.node ? "none" : "label";
}
