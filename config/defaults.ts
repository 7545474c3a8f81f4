import { isDualStack } from "../base/subnet";
import { defaultImageRepository } from "../base/imageRepository";
import { software } from "../base/software";
import type { ClusterConfig } from "./clusterConfig";
import { withEncryption } from "./encryption";
import { withHardening } from "./hardening";
import { namesWith, type NamesWith } from "./key";
import { keys } from "./keys";
import { normalizeSettings } from "./normalize";
import { autoscalingPools, poolsOf } from "./pools";
import { filePatches } from "./staticPodFiles";
import { ipv6Forwarding } from "./values/sysctls";

/** The constant defaults, by config key. `withDefaults` adds the computed defaults. */
export const defaults = Object.fromEntries(
    namesWith(keys, "default").map((name) => [name, keys[name].default]),
    // The cast is safe: there is one entry for each key with a default.
) as Pick<ClusterConfig, NamesWith<typeof keys, "default">>;

/** Fills in the defaults for all config keys that the user did not set. */
export function withDefaults(
    stack: string,
    { imageRepository = defaultImageRepository, ...given }: Partial<ClusterConfig>,
): ClusterConfig {
    const typed: ClusterConfig = {
        ...defaults,
        clusterName: stack,
        kubernetesVersion: software.kubernetes,
        allowCgroupV1: false,
        networkPolicies: given.cni === "none" ? "none" : "enforced",
        controlPlaneTaints: ["node-role.kubernetes.io/control-plane:NoSchedule"],
        ...given,
        ...(imageRepository === defaultImageRepository ? {} : { imageRepository }),
    };
    const config = withEncryption(withHardening(normalizeSettings(typed)));
    const hasWorkers =
        poolsOf(config).some(({ role, nodes }) => role === "worker" && nodes.length > 0) ||
        autoscalingPools(config).length > 0;
    return {
        ...config,
        ...(isDualStack(config) ? { sysctls: { ...ipv6Forwarding, ...config.sysctls } } : {}),
        patches: { ...filePatches(config), ...config.patches },
        ...(hasWorkers || given.controlPlaneTaints !== undefined ? {} : { controlPlaneTaints: [] }),
    };
}
