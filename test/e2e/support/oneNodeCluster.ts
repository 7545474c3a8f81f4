import { localCluster } from "./clusters";

/** A shared cluster of one node. Run `twoLoadBalancers` last: `reset()` cannot remove a second load balancer. */
export const cluster = localCluster("e2e-one-node", 215, {
    controlPlaneNodes: 1,
    workerNodes: 0,
    registryMirrors: { "mirrored.invalid": ["https://172.31.215.1:5443"] },
});
