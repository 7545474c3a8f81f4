import { localCluster } from "./clusters";

/** One control plane and one worker, for the scenarios `software` and `interruptions`. */
export const cluster = localCluster("e2e-small", 188, { controlPlaneNodes: 1, workerNodes: 1, metricsServer: "none" });
