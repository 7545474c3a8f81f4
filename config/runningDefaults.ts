import { defaultChart, knownCharts } from "../base/cilium";
import { defaultKubernetes } from "../base/kubernetes";
import type { Overrides } from "../base/overrides";
import { isGiven, readKeys } from "./readKeys";
import { defaultOverrides, type Versioned } from "./software";

/** The settings that a running cluster keeps if their config keys are unset. Read from the stack output `facts`. */
export interface Running extends Versioned {
    readonly platform?: string | undefined;
    readonly localInternet?: true | undefined;
    readonly ciliumVersion?: string | undefined;
    readonly hubbleRenewal?: boolean | undefined;
}

/**
 * Fills in unset config keys, such as `kubernetesVersion`, with the running cluster's values. The defaults of these
 * keys change between pulumi-kubeadm releases, and a new default must not change an existing cluster.
 */
export function withRunningDefaults(
    texts: Readonly<Record<string, string>>,
    cluster: Running = {},
): Readonly<Record<string, string>> {
    const { kubernetesVersion, ciliumVersion, hubbleRenewal = false, platform, localInternet } = cluster;
    const hasCilium = ciliumVersion !== undefined && /cilium/i.test(texts["cni"] ?? "");
    const chart = knownCharts.find(({ version }) => hasCilium && version === ciliumVersion);
    // Leave a Cilium key unset if the cluster has the default value. Otherwise the key would go from unset to set on
    // the second `pulumi up`, and look like a config change.
    const running = {
        ...(kubernetesVersion ? { kubernetesVersion } : {}),
        ...(platform === "local" && localInternet === undefined ? { localInternet: "false" } : {}),
        ...(hasCilium && !hubbleRenewal ? { hubbleRenewal: "false" } : {}),
        ...(chart && chart !== defaultChart ? { ciliumChart: `${chart.version}@sha256:${chart.sha256}` } : {}),
    };
    const unset = Object.entries(running).filter(([key]) => !isGiven(texts[key]));
    return withSoftware({ ...texts, ...Object.fromEntries(unset) }, cluster);
}

/** Completes the key `software`. An invalid value stays as it is, for the validation to report. */
function withSoftware(texts: Readonly<Record<string, string>>, cluster: Running): Readonly<Record<string, string>> {
    const { software = "", kubernetesVersion = "" } = texts;
    const { problems } = readKeys({ software, kubernetesVersion });
    const all = nextOverrides({ software, kubernetesVersion }, cluster);
    return problems.length > 0 || Object.keys(all).length === 0 ? texts : { ...texts, software: JSON.stringify(all) };
}

/** The overrides of the next update, from raw config values. Ignores invalid values, which the validation reports. */
export function nextOverrides(
    texts: Readonly<Record<"software" | "kubernetesVersion", string>>,
    cluster?: Versioned,
): Overrides {
    const { given } = readKeys(texts);
    return { ...defaultOverrides(given.kubernetesVersion ?? defaultKubernetes, cluster), ...given.software };
}
