import { localCluster } from "./clusters";

/** Shared by the scenarios that change only workers. More control planes would only slow them down. */
export const cluster = localCluster("e2e-workers", 203, {
    controlPlaneNodes: 1,
    workerNodes: 2,
});
