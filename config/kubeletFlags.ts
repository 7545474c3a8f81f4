import type { ClusterConfig } from "./clusterConfig";
import { autoscalingPools, poolsOf } from "./pools";
import { flagField } from "./values/flagFields";
import type { ExtraArgs } from "./values/readers";

/** The user's kubelet flags, by machine name or autoscaling pool name. Names without any flags are omitted. */
export type KubeletFlags = Readonly<Record<string, ExtraArgs>>;

/** Merges the `kubeletExtraArgs` of the cluster, the pool and the node. The most specific value wins. */
export function kubeletFlagsOf(config: ClusterConfig): KubeletFlags {
    const merged = (pool: string, own?: ExtraArgs): ExtraArgs => ({ ...poolKubeletFlags(config, pool), ...own });
    const entries = [
        ...poolsOf(config).flatMap(({ name, nodes }) =>
            nodes.map((node) => [node, merged(name, config.nodes[node]?.kubeletExtraArgs)] as const),
        ),
        ...autoscalingPools(config).map(({ name }) => [name, merged(name)] as const),
    ];
    return Object.fromEntries(entries.filter(([, flags]) => Object.keys(flags).length > 0));
}

/** The cluster-wide kubelet flags merged with the pool's, without any per-node flags. */
export function poolKubeletFlags(config: ClusterConfig, pool: string): ExtraArgs {
    return {
        ...(config.cloudProvider === "external" ? { "cloud-provider": "external" } : {}),
        ...config.kubeletExtraArgs,
        ...config.workerPools[pool]?.kubeletExtraArgs,
    };
}

/** Whether the user's configuration gives any kubelet `--cloud-provider=external`. */
export function hasExternalCloudProvider(config: ClusterConfig): boolean {
    return Object.values(kubeletFlagsOf(config)).some((flags) => cloudProviderOf(flags) === "external");
}

/** The value of `--cloud-provider` in these kubelet flags. */
export function cloudProviderOf(flags: ExtraArgs | undefined): "external" | "none" {
    return lastValue(flags, "cloud-provider") === "external" ? "external" : "none";
}

/** The effective value of a flag: the last one, if it is repeated. */
export function lastValue(flags: ExtraArgs | undefined, flag: string): string | undefined {
    return [flags?.[flag]].flat().at(-1);
}

/** The kubelet flags of the cluster, of each pool and of each node, each with its path in the configuration. */
export function kubeletFlagSources(config: ClusterConfig): (readonly [path: string, flags: ExtraArgs])[] {
    return [
        ["kubeletExtraArgs", config.kubeletExtraArgs ?? {}],
        ...(["workerPools", "nodes"] as const).flatMap((key) =>
            Object.keys(config[key]).map(
                (name) => [`${key}: ${name}: kubeletExtraArgs`, config[key][name]?.kubeletExtraArgs ?? {}] as const,
            ),
        ),
    ];
}

/** The KubeletConfiguration fields that a flag overrides on some node. */
export function overriddenFields(config: ClusterConfig): ReadonlySet<string> {
    const flags = new Set(Object.values(kubeletFlagsOf(config)).flatMap((own) => Object.keys(own)));
    return new Set([...flags].flatMap((flag) => flagField(flag, [], config.kubernetesVersion)?.field ?? []));
}
