import { localCluster } from "./clusters";

/** Shared by `years` and `upgrade`. Each starts at an older version of Kubernetes, and returns to it by a restore. */
export const cluster = localCluster("e2e-upgrade", 246, {
    controlPlaneNodes: 3,
    workerNodes: 2,
});
