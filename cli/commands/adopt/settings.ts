import { loadBalancer } from "../../../base/machinesInFront";
import { apiServerPort } from "../../../base/ports";
import { mergeSettings } from "../../../components/node/componentConfig";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { withDefaults } from "../../../config/defaults";
import { rawValue, readKeys } from "../../../config/readKeys";
import { anyMap, extraArgs, isMap, type Json } from "../../../config/values/readers";
import { staticPods } from "../../../config/values/staticPods";
import { at, beyond, type Fields, fieldsOf, itemsOf, prune, textAt } from "./fields";
import { countsOf, nodeSettingsOf } from "./nodeSettings";
import { encryptionKeysOf } from "./pki";
import { entry, filesIn, type Seen } from "./seen";
import { impliedSettings } from "./uploaded";

/** Converts config values to strings, the form in which Pulumi passes them to a program. */
export function textsOf(values: Fields): Record<string, string> {
    return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, rawValue(value)]));
}

/** Builds a ClusterConfig from config values, filling in defaults. Does not validate it. */
export function configOf(values: Fields): ClusterConfig {
    return withDefaults("", readKeys(textsOf(values)).given);
}

/**
 * Returns the stack file's values, updated to match the running cluster.
 * @param seen The raw data read from the cluster.
 * @param live The cluster's kubeadm, kubelet and kube-proxy configuration, already converted to stack file values.
 */
export function settingsOf(seen: Seen, file: Fields, live: Fields): Fields {
    const pinned = ["clusterName", "kubernetesVersion", "keyAlgorithm"].map((key) => [key, textAt(live, key)] as const);
    // Each function derives more config values from the cluster and from the values found so far. Keep the order.
    // For example, `hardened: true` must be detected early, or the flags that it implies would be saved as extra args.
    const steps: ((config: ClusterConfig, values: Fields) => Fields)[] = [
        (config) => ({ adoption: "observe", ...Object.fromEntries(pinned), ...countsOf(seen, config) }),
        (config) => (seen.isOurs ? beyond(ownFeatures(seen), config) : { cni: "none", metricsServer: "none" }),
        (config) =>
            seen.isOurs ? beyond(dependentFeatures(seen, config), { encryptionKeyVersion: 0, ...config }) : {},
        (config) => endpointOf(config, live),
        (config, values) => differences(seen, config, values, live),
        (config) => nodeSettingsOf(seen, config),
        () => (seen.members.some((machine) => entry(machine, "cgroups") === "tmpfs") ? { allowCgroupV1: true } : {}),
    ];
    return steps.reduce(
        (values, step) =>
            merge(
                values,
                prune(step(configOf(values), values), () => false),
            ),
        file,
    );
}

/**
 * Deep-merges `added` into `values`. Maps in `values` are parsed first, because the stack file may give a map as a JSON
 * string, or an `*ExtraArgs` map as a list.
 */
function merge(values: Fields, added: Fields): Fields {
    const merged = Object.entries(added).map(([key, value]): [string, Json] => {
        const read = key.endsWith("ExtraArgs") ? extraArgs : anyMap;
        return [key, isMap(value) ? merge(read(values[key] || {}), value) : value];
    });
    return { ...values, ...Object.fromEntries(merged) };
}

function ownFeatures({ workloads, addons, machines }: Seen): Fields {
    // Ignore a flannel that the user installed: its DaemonSet does not have pulumi-kubeadm as a field manager.
    const hasFlannel = workloads.get("kube-flannel/kube-flannel-ds")?.includes("pulumi-kubeadm") === true;
    const virtualAddress = machines
        .map((machine) => entry(machine, "virtual-address").replace(/\/.*/, ""))
        .find(Boolean);
    const files = machines.flatMap((machine) => filesIn(machine, "/etc/kubernetes/pulumi-kubeadm/files/"));
    return {
        cni: hasFlannel ? "flannel" : addons.includes("cilium") ? "cilium" : "none",
        metricsServer: workloads.has("kube-system/pulumi-kubeadm-metrics-server") ? "installed" : "none",
        ...(virtualAddress === undefined ? {} : { virtualAddress }),
        ...(files.some((file) => file.endsWith("/hardened-admission.yaml")) ? { hardened: true } : {}),
    };
}

/** Reads from the cluster the settings whose defaults depend on the config keys `hardened` and `cni`. */
function dependentFeatures(seen: Seen, { cni }: ClusterConfig): Fields {
    const networkPolicies = seen.workloads.has("kube-system/network-policies") ? "enforced" : "none";
    return { encryptionKeyVersion: encryptionKeysOf(seen).length, ...(cni === "flannel" ? { networkPolicies } : {}) };
}

function endpointOf({ controlPlaneEndpoint, virtualAddress, hosts }: ClusterConfig, live: Fields): Fields {
    const implied = controlPlaneEndpoint ?? `${virtualAddress ?? hosts[loadBalancer]?.address ?? ""}:${apiServerPort}`;
    const running = textAt(live, "controlPlaneEndpoint");
    return running === implied ? {} : { controlPlaneEndpoint: running };
}

function differences(seen: Seen, config: ClusterConfig, values: Fields, live: Fields): Fields {
    const isAuto = seen.isOurs && config.kubeProxyMode === "auto";
    const expected = mergeSettings(impliedSettings(seen.cluster), {
        ...config,
        ...(isAuto ? { kubeProxyMode: "nftables" } : {}),
    });
    const balancer = config.hosts[loadBalancer];
    const operatorHost =
        config.controlPlaneEndpoint?.replace(/:\d+$/, "") ??
        config.virtualAddress ??
        balancer?.host ??
        balancer?.address;
    const knownNames: unknown[] = ["127.0.0.1", operatorHost, ...config.certSANs];
    const names = itemsOf(live["certSANs"]).filter((name) => !knownNames.includes(name));
    const volumes = staticPods.flatMap((pod): [string, Json][] => {
        const known = (config.extraVolumes[pod] ?? []).map(({ name }) => name);
        const added = itemsOf(at(live, `extraVolumes.${pod}`)).filter((each) => !known.includes(textAt(each, "name")));
        return added.length === 0 ? [] : [[pod, [...itemsOf(anyMap(values["extraVolumes"] || {})[pod]), ...added]]];
    });
    return {
        ...prune(beyond(live, expected), (path) => ["cni", "controlPlaneEndpoint", "certSANs"].includes(path)),
        ...(names.length === 0 ? {} : { certSANs: [...config.certSANs, ...names] }),
        extraVolumes: fieldsOf(Object.fromEntries(volumes)),
    };
}
