import { isRegistry } from "../../base/names";
import type { ClusterConfig } from "../clusterConfig";
import { autoscalingPools } from "../pools";

/**
 * Checks that each key of `registryLogins` is a host. Also rejects logins in a cluster with autoscaling pools: the
 * logins would be in the instances' user data, which is readable throughout the AWS account.
 */
export function registryLoginRules(config: ClusterConfig): string[] {
    const registries = Object.keys(config.registryLogins);
    return [
        ...registries
            .filter((registry) => !isRegistry(registry))
            .map((registry) => `registryLogins: "${registry}" is not a host; use a name such as harbor.example.com`),
        ...(registries.length > 0 && autoscalingPools(config).length > 0
            ? ["registryLogins: is not supported with autoscaling pools; use ECR, or imagePullSecrets in the pods"]
            : []),
    ];
}
