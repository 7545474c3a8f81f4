import { defaultChart, knownCharts } from "../base/cilium";
import { isGiven } from "./readKeys";

/** The running cluster's settings, read from the stack output `facts`. They are the defaults for unset config keys. */
export interface Running {
    readonly kubernetesVersion?: string | undefined;
    readonly ciliumVersion?: string | undefined;
    readonly hubbleRenewal?: boolean | undefined;
}

/**
 * The defaults of some config keys, such as `kubernetesVersion`, change between pulumi-kubeadm releases. If such a key
 * is unset, fills in the running cluster's value, so that a new default never changes an existing cluster.
 */
export function withRunningDefaults(
    texts: Readonly<Record<string, string>>,
    { kubernetesVersion, ciliumVersion, hubbleRenewal = false }: Running = {},
): Readonly<Record<string, string>> {
    const hasCilium = ciliumVersion !== undefined && /cilium/i.test(texts["cni"] ?? "");
    const chart = knownCharts.find(({ version }) => hasCilium && version === ciliumVersion);
    // Keys at the current default stay unset. Otherwise the second update would see a changed configuration.
    const running = {
        ...(kubernetesVersion ? { kubernetesVersion } : {}),
        ...(hasCilium && !hubbleRenewal ? { hubbleRenewal: "false" } : {}),
        ...(chart && chart !== defaultChart ? { ciliumChart: `${chart.version}@sha256:${chart.sha256}` } : {}),
    };
    return { ...texts, ...Object.fromEntries(Object.entries(running).filter(([key]) => !isGiven(texts[key]))) };
}
