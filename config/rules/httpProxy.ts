import type { ClusterConfig } from "../clusterConfig";
import { autoscalingPools } from "../pools";

/** Instances that join by themselves call AWS without a proxy, and their user data is no place for its login. */
export function httpProxyRules(config: ClusterConfig): string[] {
    return config.httpProxy === undefined || autoscalingPools(config).length === 0
        ? []
        : ["httpProxy: pools with autoscaling cannot use it; give them a count, or use mirror and registryMirrors"];
}
