import { localCluster } from "./clusters";

/** A shared cluster of one node. `charts` asserts its first update, and `userData` leaves dead Nodes behind. */
export const cluster = localCluster("e2e-one-node", 215, {
    controlPlaneNodes: 1,
    workerNodes: 0,
    encryptionKeyVersion: 1,
    registryMirrors: { "mirrored.invalid": ["https://172.31.215.1:5443"] },
});
