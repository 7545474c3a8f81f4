import type { ClusterConfig } from "../clusterConfig";
import { autoscalingPools } from "../pools";

/**
 * `httpProxy` cannot be combined with autoscaling pools: the instances call AWS APIs directly, and their user data must
 * not contain proxy credentials.
 */
export function httpProxyRules(config: ClusterConfig): string[] {
    return config.httpProxy === undefined || autoscalingPools(config).length === 0
        ? []
        : [
              "httpProxy: is not supported with autoscaling pools; " +
                  "give the pools a fixed count, or replace httpProxy with the `mirror` and `registryMirrors` keys",
          ];
}
