import { localCluster } from "./clusters";

/** A cluster of one node, shared by the scenarios that need no more. */
export const cluster = localCluster("e2e-one-node", 215, {
    controlPlaneNodes: 1,
    workerNodes: 0,
    registryMirrors: { "mirrored.invalid": ["https://172.31.215.1:5443"] },
});
