import type { Admission } from "../components/node/admission";
import type { AwsFacts } from "../components/platforms/aws/facts";
import type { HostsFacts } from "../components/platforms/hosts/facts";
import type { LocalFacts } from "../components/platforms/local/facts";
import type { MachineRecords } from "../components/platforms/platform";
import { platforms } from "../components/platforms/platforms";
import { partsOf } from "../base/software";
import type { ClusterConfig, FixedKey, SettingKey } from "../config/clusterConfig";
import { defaults } from "../config/defaults";
import { namesWith, pick } from "../config/key";
import { clusterKeys, keys } from "../config/keys";
import { etcdNames } from "../config/rules/etcd";
import { nodeNames } from "../config/rules/nodes";
import type { WorkerPool } from "../config/values/poolReader";
import { defaultChart } from "../base/cilium";
import { autoscalingPools } from "../config/pools";
import type { Replacements } from "./replacements";
import { neverRestored, type Restore } from "./restores";
import { describeProxy, type HttpProxy } from "../components/machine/httpProxy";
import { proxyOf } from "../config/proxy";

/** Keys of settings that running nodes take. */
const settingKeys = namesWith(keys, "setting");
/** Keys that are the same for as long as the cluster runs. */
const fixedKeys = namesWith(clusterKeys, "fixed");

/** What the rules of change, and the next update, need to know of a cluster; the stack's output `facts`. */
export interface ClusterFacts
    extends
        Replacements,
        LocalFacts,
        HostsFacts,
        AwsFacts,
        Pick<ClusterConfig, Exclude<FixedKey, "controlPlaneEndpoint">> {
    /** The form of these facts. */
    readonly schema: 1;
    readonly kubernetesVersion: string;
    /** Names of the control planes. */
    readonly controlPlaneNodes: readonly string[];
    /** Names of the workers of all pools. */
    readonly workerNodes: readonly string[];
    /** As the nodes see it, `host:port`. */
    readonly controlPlaneEndpoint: string;
    /** Names of the machines that etcd has of its own. */
    readonly etcdNodes: readonly string[];
    /** Release of external etcd. */
    readonly etcdVersion?: string;
    /** Of its chart, with `cni: cilium`. */
    readonly ciliumVersion?: string;
    /** Settings of running components; what a change of them means is said before it is made. */
    readonly settings: Pick<ClusterConfig, SettingKey>;
    /** Without its login. */
    readonly httpProxy?: HttpProxy;
    /** By node, the day on which its certificates were last found to be due. */
    readonly renewals: Readonly<Record<string, string>>;
    /** By node, which of its machines was admitted; added when the update is completed. */
    readonly admissions?: Readonly<Record<string, Admission>>;
    /** Settings of the kubelet by the name of the pool that has any. */
    readonly poolKubelets: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
    /** The same of containerd. */
    readonly poolContainerds: Readonly<Record<string, string>>;
    /** Where the cluster's data began. */
    readonly restore: Restore;
    /** Names of pools whose machines join by themselves. */
    readonly autoscalingPools: readonly string[];
    /** On platform local: hosts of machines whose names do not say them. */
    readonly hosts: MachineRecords["hosts"];
}

/** What an update adds to its configuration from the one before it. */
export type Remembered = Pick<ClusterFacts, "renewals" | "generations" | "restore" | "hosts">;

/** The facts of a configured cluster; the endpoint is the one that the nodes see. */
export function facts(config: ClusterConfig, controlPlaneEndpoint: string, remembered: Remembered): ClusterFacts {
    const { controlPlanes, workers } = nodeNames(config);
    return {
        schema: 1,
        ...pick(config, fixedKeys),
        kubernetesVersion: config.kubernetesVersion,
        controlPlaneNodes: controlPlanes,
        workerNodes: workers,
        controlPlaneEndpoint,
        etcdNodes: etcdNames(config),
        ...(config.etcd === "stacked" ? {} : { etcdVersion: partsOf(config.kubernetesVersion).etcdRelease }),
        ...(config.cni === "cilium" ? { ciliumVersion: (config.ciliumChart ?? defaultChart).version } : {}),
        ...platforms[config.platform].facts(config),
        settings: pick(config, settingKeys),
        ...describeProxy(proxyOf(config)),
        poolKubelets: ofPools(config, "kubelet"),
        poolContainerds: ofPools(config, "containerd"),
        autoscalingPools: autoscalingPools(config).map(({ name }) => name),
        replace: config.replace,
        ...remembered,
    };
}

/** A setting by the name of the pool that has any. */
function ofPools<Key extends "kubelet" | "containerd">(
    { workerPools }: ClusterConfig,
    key: Key,
): Record<string, WorkerPool[Key]> {
    const settings = Object.entries(workerPools).map(([pool, { [key]: value }]) => [pool, value] as const);
    // A map or a text, which is empty for none.
    return Object.fromEntries(settings.filter(([, value]) => Object.keys(value).length > 0));
}

/** What a stack recorded of its cluster; undefined when it was never completed, or is not readable. */
export function recorded(output: unknown): ClusterFacts | undefined {
    // A cluster from before there were pools, external etcd, restores or a key has no record of them.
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

/** Texts that every record has. */
const textKeys: readonly (keyof ClusterFacts)[] = [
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
        given.get("schema") === 1 &&
        typeof given.get("settings") === "object" &&
        textKeys.every((key) => typeof given.get(key) === "string") &&
        ["controlPlaneNodes", "workerNodes"].every((key) => Array.isArray(given.get(key)))
    );
}
