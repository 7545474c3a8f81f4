import { defaultChart, knownCharts } from "../base/cilium";
import { isGiven } from "./readKeys";

/** The settings that a running cluster keeps if their config keys are unset. Read from the stack output `facts`. */
export interface Running {
    readonly kubernetesVersion?: string | undefined;
    readonly ciliumVersion?: string | undefined;
    readonly hubbleRenewal?: boolean | undefined;
}

/**
 * Fills in unset config keys, such as `kubernetesVersion`, with the running cluster's values. The defaults of these
 * keys change between pulumi-kubeadm releases, and a new default must not change an existing cluster.
 */
export function withRunningDefaults(
    texts: Readonly<Record<string, string>>,
    { kubernetesVersion, ciliumVersion, hubbleRenewal = false }: Running = {},
): Readonly<Record<string, string>> {
    const hasCilium = ciliumVersion !== undefined && /cilium/i.test(texts["cni"] ?? "");
    const chart = knownCharts.find(({ version }) => hasCilium && version === ciliumVersion);
    // Leave a Cilium key unset if the cluster has the default value. Otherwise the key would go from unset to set on
    // the second `pulumi up`, and look like a config change.
    const running = {
        ...(kubernetesVersion ? { kubernetesVersion } : {}),
        ...(hasCilium && !hubbleRenewal ? { hubbleRenewal: "false" } : {}),
        ...(chart && chart !== defaultChart ? { ciliumChart: `${chart.version}@sha256:${chart.sha256}` } : {}),
    };
    return { ...texts, ...Object.fromEntries(Object.entries(running).filter(([key]) => !isGiven(texts[key]))) };
}
