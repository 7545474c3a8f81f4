/** Name of the machine that runs HAProxy and kubectl. */
export const loadBalancer = "load-balancer";
/** Name of the second HAProxy machine, which shares a virtual IP with the first. */
export const secondLoadBalancer = "load-balancer-2";
/** Name of the machine that runs kubectl when the cluster has no HAProxy machine. */
export const admin = "admin";
/** Name of the SSH jump host on AWS. This machine also runs kubectl. */
export const bastion = "bastion";
