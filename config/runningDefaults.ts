import { defaultChart, knownCharts } from "../base/cilium";
import { isGiven } from "./readKeys";

/** The running cluster's settings, read from the stack output `facts`. They are the defaults for unset config keys. */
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
    // Leave `hubbleRenewal` and `ciliumChart` unset if the cluster uses their defaults. They were unset in the first
    // `pulumi up`, so filling them in would make the second one show a config change that the user did not make.
    const running = {
        ...(kubernetesVersion ? { kubernetesVersion } : {}),
        ...(hasCilium && !hubbleRenewal ? { hubbleRenewal: "false" } : {}),
        ...(chart && chart !== defaultChart ? { ciliumChart: `${chart.version}@sha256:${chart.sha256}` } : {}),
    };
    return { ...texts, ...Object.fromEntries(Object.entries(running).filter(([key]) => !isGiven(texts[key]))) };
}
