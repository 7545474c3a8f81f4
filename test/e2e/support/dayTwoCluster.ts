import type { Settings } from "./cluster";
import { localCluster } from "./clusters";

/** Shared by most scenarios of the group `controlPlanes`. Each leaves it healthy, with three control planes. */
export const cluster = localCluster("e2e-day2", 243, {
    controlPlaneNodes: 3,
    workerNodes: 2,
});

/** The settings for this many workers, and for no removal, replacement or restore. */
export function withWorkers(workerNodes: number): Settings {
    return { workerNodes, withoutNodes: undefined, replace: undefined, restoreFrom: undefined };
}
