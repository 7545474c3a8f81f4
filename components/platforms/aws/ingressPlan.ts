import { acceptsPods, ingressNodes, traefikOf } from "../../../config/addons";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type AutoscalingPool, autoscalingPools, poolsOf } from "../../../config/pools";

/** The desired state of the ingress load balancer. */
export interface AwsIngressSpec {
    readonly isPublic: boolean;
    /** The CIDRs that may connect: the config key `awsIngressCidrs`. */
    readonly cidrs: readonly string[];
    /** The names of the machines that can run Traefik. */
    readonly nodes: readonly string[];
    /** The autoscaling pools that can run Traefik. */
    readonly pools: readonly AutoscalingPool[];
    /** The security groups of all nodes that can run Traefik. */
    readonly nodeGroups: readonly ("controlPlane" | "worker")[];
}

/** The desired state of the ingress load balancer; undefined if ingress is off. */
export function ingressSpec(config: ClusterConfig): AwsIngressSpec | undefined {
    if (traefikOf(config) === undefined) {
        return undefined;
    }
    const nodes = ingressNodes(config);
    const pools = autoscalingPools(config).filter(({ taints }) => acceptsPods(taints));
    const roles = poolsOf(config)
        .filter((pool) => pool.nodes.some((name) => nodes.includes(name)))
        .map(({ role }) => role);
    return {
        isPublic: config.awsPublicIngress ?? false,
        cidrs: config.awsIngressCidrs ?? [],
        nodes,
        pools,
        nodeGroups: [
            ...(roles.includes("control-plane") ? (["controlPlane"] as const) : []),
            ...(roles.includes("worker") || pools.length > 0 ? (["worker"] as const) : []),
        ],
    };
}
