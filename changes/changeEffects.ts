import { isDeepStrictEqual } from "node:util";
import type { PlatformChanges } from "../components/platforms/platformDefinition";
import { platforms } from "../components/platforms/platforms";
import { admin, bastion, loadBalancer, secondLoadBalancer } from "../base/machinesInFront";
import { poolOfName } from "../config/pools";
import { type Effect, otherInstances, restarts } from "../config/effects";
import { namesWith } from "../config/key";
import { keys } from "../config/keys";
import { staticPods } from "../config/values/staticPods";
import { parseVersion } from "../config/values/version";
import { enforcesBaseline } from "../config/hardening";
import { encryptionEffects } from "./encryption";
import { anotherInFront, frontReplacing, lines, replacementEffects } from "./replacementEffects";
import { platformChanges, readdressedNodes } from "./replacements";
import { isRestored, restoreEffect } from "./restores";
import { type ClusterFacts, knownNodes } from "./clusterFacts";

type Settings = ClusterFacts["settings"];

/** What a changed patch does, by what it is for: the beginning of its file's name. */
const effectOfPatch: Readonly<Record<string, Effect>> = {
    "kube-apiserver": restarts.apiServer,
    "kube-controller-manager": restarts.controllerManager,
    "kube-scheduler": restarts.scheduler,
    etcd: restarts.etcd,
    kubeletconfiguration: restarts.kubelet,
    corednsdeployment: { controlPlane: "CoreDNS rolls over" },
    kubeproxydaemonset: restarts.kubeProxy,
};

/** What an update means for the nodes that stay, a line for each kind of node and effect; none when nothing restarts. */
export function changeEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    return isRestored(before, after) ? [restoreEffect(platforms[after.platform])] : effectsOnNodes(before, after);
}

function effectsOnNodes(before: ClusterFacts, after: ClusterFacts): string[] {
    const platform = platformChanges(before, after);
    const effects: readonly ChangeEffect[] = [
        ...versionEffects(before, after),
        ...etcdSizeEffects(before, after),
        ...etcdAddressEffects(before, after),
        // Certificates of API servers have the name under which the operator reaches them.
        ...(platform.operatorKeys ?? []).map((key) => ({ key, ...restarts.apiServer })),
        ...settingEffects(before, after),
        ...proxyEffects(before, after),
    ];
    const members = staying(before.etcdNodes, after.etcdNodes);
    const controlPlanes = staying(before.controlPlaneNodes, after.controlPlaneNodes);
    const workers = staying(before.workerNodes, after.workerNodes);
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    return [
        ...frontEffects(before, after, platform),
        ...effects.flatMap(({ key, member, controlPlane, worker, instances }) => [
            ...(member === undefined ? [] : lines(members, `${member}, one member at a time`, key)),
            ...(controlPlane === undefined ? [] : lines(controlPlanes, `${controlPlane}, one node at a time`, key)),
            ...(worker === undefined ? [] : lines(workers, worker, key)),
            ...(instances === undefined ? [] : lines(instancesOf(pools), instances, key)),
        ]),
        ...podSecurityEffects(before, after),
        ...encryptionEffects(before, after),
        ...sysctlEffects(before, after),
        ...poolEffects(before, after),
        ...(platform.effects ?? []),
        ...renewalEffects(before, after),
        ...replacementEffects(before, after),
    ];
}

/** The effect of one change, by what it is called. */
interface ChangeEffect extends Effect {
    readonly key: string;
    /** What it does to a member of external etcd. */
    readonly member?: string;
}

function versionEffects(before: ClusterFacts, after: ClusterFacts): ChangeEffect[] {
    const [from, to] = [before.kubernetesVersion, after.kubernetesVersion];
    if (from === to) {
        return [];
    }
    const etcdChanges = before.etcdVersion !== undefined && before.etcdVersion !== after.etcdVersion;
    const drained = parseVersion(from)?.minor === parseVersion(to)?.minor ? "" : "it is drained, then ";
    return [
        {
            key: `kubernetesVersion ${from} to ${to}`,
            ...(etcdChanges ? { member: `etcd ${before.etcdVersion} becomes ${after.etcdVersion ?? ""}` } : {}),
            controlPlane: `${drained}its static pods and its kubelet restart`,
            worker: `${drained}its kubelet restarts`,
            instances: otherInstances,
        },
    ];
}

/** API servers are told the addresses of all members. */
function etcdSizeEffects({ etcdNodes: before }: ClusterFacts, { etcdNodes: after }: ClusterFacts): ChangeEffect[] {
    return before.length === after.length
        ? []
        : [{ key: `etcdNodes ${before.length} to ${after.length}`, ...restarts.apiServer }];
}

function etcdAddressEffects(before: ClusterFacts, after: ClusterFacts): ChangeEffect[] {
    const members = readdressedNodes(before, after).filter((name) => after.etcdNodes.includes(name));
    return members.length === 0 ? [] : [{ key: `hosts ${members.join(", ")}`, ...restarts.apiServer }];
}

/** Of the machines in front of the cluster. */
function frontEffects(before: ClusterFacts, after: ClusterFacts, { balancerKeys = [] }: PlatformChanges): string[] {
    const replaced = [loadBalancer, secondLoadBalancer].flatMap((name) =>
        frontReplacing(before, after, name).map(([key, effect]) => ({ name, key, effect })),
    );
    const balancers = [
        ...replaced,
        ...balancerKeys.map((key) => ({ name: loadBalancer, key, effect: anotherInFront })),
    ];
    const isPair = before.machines?.[secondLoadBalancer] !== undefined || before.localLoadBalancers === 2;
    const hasOther = isPair && balancers.length === 1;
    const until = hasOther ? "the other one serves the API until then" : "the API gives no answer until then";
    return [
        ...balancers.flatMap(({ name, key, effect }) => lines([name], `${effect}, and ${until}`, key)),
        ...(isDeepStrictEqual(before.settings.haproxy, after.settings.haproxy)
            ? []
            : lines(
                  isPair ? [loadBalancer, secondLoadBalancer] : [loadBalancer],
                  "HAProxy reloads, connections go on",
                  "haproxy",
              )),
        ...[admin, bastion].flatMap((name) =>
            frontReplacing(before, after, name).flatMap(([key, effect]) => lines([name], effect, key)),
        ),
    ];
}

function kubeProxyEffect(before: string, after: string): string {
    if (after === "none") {
        return "kube-proxy goes, and its rules when the machine restarts";
    }
    return before === "none" ? "kube-proxy comes" : restarts.kubeProxy.worker;
}

function settingEffects(
    { settings: before, etcd: place }: ClusterFacts,
    { settings: after }: ClusterFacts,
): ChangeEffect[] {
    const changed = namesWith(keys, "setting")
        .filter((key) => !isDeepStrictEqual(before[key], after[key]))
        .filter((key) => key !== "kubeProxy" || after.kubeProxyMode !== "none");
    const files = Object.keys({ ...before.patches, ...after.patches }).sort();
    const patched = files.filter((file) => before.patches[file] !== after.patches[file]);
    return [
        ...changed.map((key): ChangeEffect => {
            const { setting } = keys[key];
            if (key === "kubeProxyMode") {
                const effect = kubeProxyEffect(before[key], after[key]);
                return { key, ...setting, controlPlane: effect, worker: effect };
            }
            return key === "etcdExtraArgs" && place === "external"
                ? { key, member: "etcd restarts" }
                : { key, ...setting };
        }),
        ...podEffects("extraVolumes", before, after),
        ...podEffects("extraEnvs", before, after),
        ...patched.flatMap((file) => {
            const target = Object.keys(effectOfPatch).find((name) => file.startsWith(name));
            const effect = target === undefined ? undefined : effectOfPatch[target];
            return effect === undefined ? [] : [{ key: `patches ${file}`, ...effect }];
        }),
    ];
}

function proxyEffects({ httpProxy: before }: ClusterFacts, { httpProxy: after }: ClusterFacts): ChangeEffect[] {
    const key = before?.url === after?.url ? "noProxy" : "httpProxy";
    return isDeepStrictEqual(before, after) ? [] : [{ key, ...restarts.containerd }];
}

function podSecurityEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    const [was, is] = [enforcesBaseline(before.settings), enforcesBaseline(after.settings)];
    const effect = `new pods that break the Pod Security Standard baseline are ${is ? "refused" : "allowed"}`;
    return was === is ? [] : lines(after.controlPlaneNodes, effect, "hardened");
}

/** All nodes take them at the same time. */
function sysctlEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    const nodes = staying(knownNodes(before), knownNodes(after));
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    return isDeepStrictEqual(before.settings.sysctls, after.settings.sysctls)
        ? []
        : [
              ...lines(nodes, "kernel parameters change, nothing restarts", "sysctls"),
              ...lines(instancesOf(pools), otherInstances, "sysctls"),
          ];
}

function podEffects(
    key: "extraVolumes" | "extraEnvs",
    { [key]: before }: Settings,
    { [key]: after }: Settings,
): ChangeEffect[] {
    return staticPods
        .filter((pod) => !isDeepStrictEqual(before[pod], after[pod]))
        .map((pod) => ({ key: `${key} ${pod}`, ...restarts[pod] }));
}

function poolEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    const told = [
        ...poolSettingEffects(before, after, "poolKubelets", restarts.kubelet.worker),
        ...poolSettingEffects(before, after, "poolContainerds", restarts.containerd.worker),
    ];
    // Instances are renewed once for both.
    return [...new Set(told)];
}

function poolSettingEffects(
    before: ClusterFacts,
    after: ClusterFacts,
    fact: "poolKubelets" | "poolContainerds",
    effect: string,
): string[] {
    const workers = staying(before.workerNodes, after.workerNodes);
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    return Object.keys({ ...before[fact], ...after[fact] })
        .filter((pool) => !isDeepStrictEqual(before[fact][pool], after[fact][pool]))
        .flatMap((pool) => {
            const nodes = workers.filter((name) => poolOfName(name) === pool);
            const key = `workerPools ${pool}`;
            return [
                ...lines(nodes, effect, key),
                ...lines(instancesOf(pools.filter((name) => name === pool)), otherInstances, key),
            ];
        });
}

function renewalEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    const due = Object.keys(after.renewals).filter((node) => after.renewals[node] !== before.renewals[node]);
    return lines(due, "its certificates are renewed and its static pods restart, one node at a time", "they end soon");
}

function staying(before: readonly string[], after: readonly string[]): string[] {
    return after.filter((name) => before.includes(name));
}

/** How a line calls the instances of pools; none for no pool. */
function instancesOf(pools: readonly string[]): string[] {
    return pools.length === 0 ? [] : [`instances of ${pools.join(", ")}`];
}
