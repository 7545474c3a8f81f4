import type { ClusterConfig } from "./clusterConfig";
import { withEncryption } from "./encryption";
import { withHardening } from "./hardening";
import { namesWith, type NamesWith } from "./key";
import { keys } from "./keys";
import { autoscalingPools, poolsOf } from "./pools";
import { filePatches } from "./staticPodFiles";

/** The values of keys that have the same one wherever none is given. */
export const defaults = Object.fromEntries(
    namesWith(keys, "default").map((name) => [name, keys[name].default]),
    // One entry for each of these keys.
) as Pick<ClusterConfig, NamesWith<typeof keys, "default">>;

/** The configuration of a stack with the defaults of what is not given. */
export function withDefaults(stack: string, given: Partial<ClusterConfig>): ClusterConfig {
    const typed: ClusterConfig = {
        ...defaults,
        clusterName: stack,
        allowCgroupV1: false,
        networkPolicies: given.cni === "none" ? "none" : "enforced",
        controlPlaneTaints: ["node-role.kubernetes.io/control-plane:NoSchedule"],
        ...given,
    };
    const config = withEncryption(withHardening(typed));
    const hasWorkers =
        poolsOf(config).some(({ role, nodes }) => role === "worker" && nodes.length > 0) ||
        autoscalingPools(config).length > 0;
    return {
        ...config,
        patches: { ...filePatches(config), ...config.patches },
        ...(hasWorkers || given.controlPlaneTaints !== undefined ? {} : { controlPlaneTaints: [] }),
    };
}
