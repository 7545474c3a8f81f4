import { localCluster } from "./clusters";

/** Shared by several scenarios, which run in any order. Each one starts with `cluster.reset()`. */
export const cluster = localCluster("e2e-day2", 243, {
    controlPlaneNodes: 3,
    workerNodes: 2,
});
