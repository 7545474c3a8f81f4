import type { Admission } from "../node/admission";
import type { Fingerprints } from "../pki/fingerprints";
import type { CountedRotation } from "../pki/versions";
import type { AwsFacts } from "../platforms/aws/facts";
import type { HostsFacts } from "../platforms/hosts/facts";
import type { LocalFacts } from "../platforms/local/facts";
import type { MachineRecords } from "../platforms/platform";
import type { PlatformFacts } from "../platforms/platformDefinition";
import { platforms } from "../platforms/platforms";
import type { Overrides } from "../../base/overrides";
import { versionsOf } from "../../config/software";
import type { ClusterConfig, FixedKey, SettingKey } from "../../config/clusterConfig";
import { defaults } from "../../config/defaults";
import { namesWith, pick } from "../../config/key";
import { clusterKeys, keys } from "../../config/keys";
import { type KubeletFlags, kubeletFlagsOf } from "../../config/kubeletFlags";
import { customNames } from "../../config/rules/customNames";
import { etcdNames } from "../../config/rules/etcd";
import { nodeNames } from "../../config/rules/nodes";
import type { WorkerPool } from "../../config/values/poolReader";
import { defaultChart } from "../../base/cilium";
import { autoscalingPools } from "../../config/pools";
import { neverRestored, type Restore } from "./restores";
import { describeProxy, type HttpProxy } from "../machine/httpProxy";
import { proxyOf } from "../../config/proxy";

/**
 * Keeps older releases of pulumi-kubeadm from updating a cluster that a newer release has updated. Increase this number
 * when adding a Pulumi resource that older releases would delete, or a fact that they must not ignore.
 */
export const stateFormat = 7;

/** Configuration keys that can be changed on running nodes. */
const settingKeys = namesWith(keys, "setting");
/** Configuration keys that cannot change after the cluster is created. */
const fixedKeys = namesWith(clusterKeys, "fixed");

/** The fields of the stack output `facts` that are compared between updates to find the machines to replace. */
export interface Replacements extends Pick<PlatformFacts, "machines" | "sizes"> {
    /** The value of the config key `replace` in the last completed `pulumi up`. */
    readonly replace: readonly string[];
    /** How many times each machine was replaced through the `replace` list. Omits machines with a count of 0. */
    readonly generations: Readonly<Record<string, number>>;
}

/**
 * The stack output `facts`, which describes the deployed cluster. The next `pulumi up` reads this output to find out
 * what has changed in the configuration.
 */
export interface ClusterFacts
    extends
        Replacements,
        LocalFacts,
        HostsFacts,
        AwsFacts,
        Pick<ClusterConfig, Exclude<FixedKey, "controlPlaneEndpoint">> {
    /** The format version of the stack's Pulumi state; see `stateFormat`. */
    readonly schema: number;
    /**
     * The revision number of this Pulumi state, which grows with each config change. If the ConfigMap
     * `pulumi-kubeadm-state` holds a higher number, this state is outdated.
     */
    readonly serial?: number;
    readonly keys?: Fingerprints;
    /** The latest key rotation; absent if none was ever started. */
    readonly rotation?: CountedRotation;
    /**
     * Set only if this stack adopted an existing cluster. With `observe`, `pulumi up` does not change the nodes. With
     * `manage`, it updates them like nodes that it created.
     */
    readonly adoption?: "observe" | "manage";
    /** The machines that were already part of the cluster when it was adopted. */
    readonly adopted?: readonly string[];
    /**
     * For each node, whether `adoption: manage` needs a drain or only a restart to replace kubelet and containerd.
     * Omits nodes that need neither. Set only with `adoption: observe`.
     */
    readonly conversions?: Readonly<Record<string, "drain" | "restart">>;
    /**
     * The entries of the config key `confirmDeletion` that have already allowed a deletion and cannot allow another.
     */
    readonly confirmed?: readonly string[];
    /** The destructive requests of earlier updates; see requests.ts. Absent if there were none. */
    readonly carriedOut?: readonly string[];
    readonly deletionProtection?: boolean;
    readonly kubernetesVersion: string;
    /** The versions that replace the baseline; absent if none does. */
    readonly software?: Overrides;
    /** Names of the control planes. */
    readonly controlPlaneNodes: readonly string[];
    /** Names of the workers of all pools. */
    readonly workerNodes: readonly string[];
    /** The `host:port` at which the nodes reach the API. */
    readonly controlPlaneEndpoint: string;
    /** Names of the external etcd machines. */
    readonly etcdNodes: readonly string[];
    /** Version of external etcd. */
    readonly etcdVersion?: string;
    /** Version of the Cilium chart; set only with `cni: cilium`. */
    readonly ciliumVersion?: string;
    readonly hubbleRenewal?: true;
    /** Settings of running components, recorded so that a preview can show the effects of changing them. */
    readonly settings: Pick<ClusterConfig, SettingKey>;
    /** The HTTP proxy, without its credentials. */
    readonly httpProxy?: HttpProxy;
    /** The date of the last certificate renewal that `pulumi up` triggered, by node name. */
    readonly renewals: Readonly<Record<string, string>>;
    /**
     * The issue date of the workers' kubelet serving certificates. All workers are renewed on this one schedule, even
     * those that joined later. Absent if there are no workers.
     */
    readonly workerCertificatesIssued?: string;
    /** For each node, the identity of its machine and the time at which `pulumi up` allowed it to join. */
    readonly admissions?: Readonly<Record<string, Admission>>;
    /** Kubelet settings by pool name, for the pools that have their own. */
    readonly poolKubelets: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
    readonly kubeletFlags?: KubeletFlags;
    /** The node names that the user chose, by machine name. */
    readonly customNames?: Readonly<Record<string, string>>;
    /** containerd settings by pool name, for the pools that have their own. */
    readonly poolContainerds: Readonly<Record<string, string>>;
    /** The most recent restore from an etcd snapshot. */
    readonly restore: Restore;
    /** Names of the autoscaling pools. Their machines join the cluster by themselves, without SSH. */
    readonly autoscalingPools: readonly string[];
    /**
     * With `platform: local`, the host part of each `workerPools` node's IP address, by node name. For example, 40
     * means 172.30.0.40 in the subnet 172.30.0.0/24.
     */
    readonly hosts: MachineRecords["hosts"];
}

/**
 * The fields of `ClusterFacts` that cannot be computed from the config alone, because they depend on earlier updates.
 */
export type CarriedOverFacts = Pick<
    ClusterFacts,
    "renewals" | "workerCertificatesIssued" | "generations" | "restore" | "hosts"
>;

/** Builds the stack output `facts` from the config. `controlPlaneEndpoint` is the address that the nodes use. */
export function facts(config: ClusterConfig, controlPlaneEndpoint: string, remembered: CarriedOverFacts): ClusterFacts {
    const { controlPlanes, workers } = nodeNames(config);
    const names = customNames(config);
    const kubeletFlags = kubeletFlagsOf(config);
    return {
        schema: stateFormat,
        ...(config.deletionProtection ? { deletionProtection: true } : {}),
        ...pick(config, fixedKeys),
        kubernetesVersion: config.kubernetesVersion,
        ...pick(config, ["software"]),
        controlPlaneNodes: controlPlanes,
        workerNodes: workers,
        ...(Object.keys(names).length === 0 ? {} : { customNames: names }),
        controlPlaneEndpoint,
        etcdNodes: etcdNames(config),
        ...(config.etcd === "stacked" ? {} : { etcdVersion: versionsOf(config).etcd }),
        ...(config.cni === "cilium" ? { ciliumVersion: (config.ciliumChart ?? defaultChart).version } : {}),
        ...(config.cni === "cilium" && config.hubbleRenewal !== false ? { hubbleRenewal: true } : {}),
        ...platforms[config.platform].facts(config),
        settings: pick(config, settingKeys),
        ...describeProxy(proxyOf(config)),
        poolKubelets: settingsByPool(config, "kubelet"),
        ...(Object.keys(kubeletFlags).length === 0 ? {} : { kubeletFlags }),
        poolContainerds: settingsByPool(config, "containerd"),
        autoscalingPools: autoscalingPools(config).map(({ name }) => name),
        replace: config.replace,
        ...remembered,
    };
}

/** The kubelet or containerd settings by pool name, without the pools that have none. */
function settingsByPool<Key extends "kubelet" | "containerd">(
    { workerPools }: ClusterConfig,
    key: Key,
): Record<string, WorkerPool[Key]> {
    const settings = Object.entries(workerPools).map(([pool, { [key]: value }]) => [pool, value] as const);
    // Drop pools without settings. `Object.keys` works for both kubelet objects and containerd strings.
    return Object.fromEntries(settings.filter(([, value]) => Object.keys(value).length > 0));
}

/**
 * Parses the stack output `facts`. Returns undefined if no `pulumi up` has completed, or if the output is not readable.
 */
export function parseFacts(output: unknown): ClusterFacts | undefined {
    // Defaults for the fields that older versions of pulumi-kubeadm did not save.
    const none = {
        ...pick(
            defaults,
            namesWith(clusterKeys, "default").filter((key) => "fixed" in clusterKeys[key]),
        ),
        etcdNodes: [],
        poolKubelets: {},
        poolContainerds: {},
        autoscalingPools: [],
        replace: [],
        generations: {},
        restore: neverRestored,
        hosts: {},
    };
    const unset = pick(
        defaults,
        namesWith(keys, "default").filter((key) => "setting" in keys[key]),
    );
    return isFacts(output) ? { ...none, ...output, settings: { ...unset, ...output.settings } } : undefined;
}

/** The names of all nodes. */
export function knownNodes({ controlPlaneNodes, workerNodes }: ClusterFacts): string[] {
    return [...controlPlaneNodes, ...workerNodes];
}

/** Every version of pulumi-kubeadm saves these fields as strings, so a stack output without them is invalid. */
const requiredStringFields: readonly (keyof ClusterFacts)[] = [
    "platform",
    "clusterName",
    "kubernetesVersion",
    "podSubnet",
    "serviceSubnet",
    "dnsDomain",
    "controlPlaneEndpoint",
    "etcd",
    "cni",
];

function isFacts(value: unknown): value is ClusterFacts {
    if (typeof value !== "object" || value === null) {
        return false;
    }
    const given = new Map<string, unknown>(Object.entries(value));
    return (
        [1, 2, 3, 4, 5, 6, stateFormat].some((format) => given.get("schema") === format) &&
        typeof given.get("settings") === "object" &&
        requiredStringFields.every((key) => typeof given.get(key) === "string") &&
        ["controlPlaneNodes", "workerNodes"].every((key) => Array.isArray(given.get(key)))
    );
}
