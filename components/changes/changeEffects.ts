import { isDeepStrictEqual } from "node:util";
import type { PlatformChanges } from "../platforms/platformDefinition";
import { platforms } from "../platforms/platforms";
import { admin, bastion, loadBalancer, secondLoadBalancer } from "../../base/machinesInFront";
import { poolOfName } from "../../config/pools";
import {
    type ChangeEffect,
    type Effect,
    effectOn,
    type Impact,
    instanceRefreshText,
    restarts,
    type SettingEffect,
} from "../../config/effects";
import { namesWith } from "../../config/key";
import { keys } from "../../config/keys";
import { staticPods } from "../../config/values/staticPods";
import { parseVersion } from "../../config/values/version";
import { enforcesBaseline } from "../../config/hardening";
import { setsServingCertificate } from "../../config/kubeletCertificates";
import { adoptionEffects } from "./adoption";
import { rotationEffects } from "./rotation";
import { instanceRefresh, instancesOf } from "./poolInstances";
import { changesKubeletFlags, kubeletFlagEffects } from "./registration";
import { removalEffects } from "./removalEffects";
import { encryptionEffects } from "./encryption";
import { auxiliaryReplaced, auxiliaryReplacements, replacementEffects } from "./replacementEffects";
import { movedNodes, platformChanges, readdressedNodes } from "./replacements";
import { isRestored, restoreEffect } from "./restores";
import { softwareEffects } from "./softwareEffects";
import { type ClusterFacts, knownNodes } from "./clusterFacts";

type Settings = ClusterFacts["settings"];

/** What restarts when a kubeadm patch changes, keyed by the prefix of the patch's file name. */
const effectByPatchTarget: Readonly<Record<string, SettingEffect>> = {
    "kube-apiserver": restarts.apiServer,
    "kube-controller-manager": restarts.controllerManager,
    "kube-scheduler": restarts.scheduler,
    etcd: restarts.etcd,
    kubeletconfiguration: restarts.kubelet,
    corednsdeployment: restarts.coredns,
    kubeproxydaemonset: restarts.kubeProxy,
};

/** Lists what a config change does to the machines of a running cluster, such as restarts and replacements. */
export function changeEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    if (after.adoption === "observe") {
        return [];
    }
    return isRestored(before, after)
        ? [
              restoreEffect(
                  platforms[after.platform],
                  movedNodes(before, after).filter((name) => knownNodes(after).includes(name)),
              ),
          ]
        : effectsOnNodes(before, after);
}

function effectsOnNodes(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const platform = platformChanges(before, after);
    const effects: readonly ChangeEffect[] = [
        ...versionEffects(before, after),
        ...softwareEffects(before, after),
        ...etcdSizeEffects(before, after),
        ...etcdAddressEffects(before, after),
        // These config keys change the API host name that users connect to, so the API servers need new certificates.
        ...(platform.operatorKeys ?? []).map((key) => ({ key, ...restarts.apiServer })),
        ...settingEffects(before, after),
        ...proxyEffects(before, after),
    ];
    return [
        ...auxiliaryEffects(before, after, platform),
        ...effects.flatMap((effect) => onRemainingNodes(before, after, effect)),
        ...adoptionEffects(before, after),
        ...rotationEffects(before, after),
        ...podSecurityEffects(before, after),
        ...encryptionEffects(before, after),
        ...sysctlEffects(before, after),
        ...kubeletFlagEffects(before, after),
        ...poolEffects(before, after),
        ...(platform.effects ?? []),
        ...renewalEffects(before, after),
        ...workerRenewalEffects(before, after),
        ...replacementEffects(before, after),
        ...removals(before, after),
    ];
}

function onRemainingNodes(before: ClusterFacts, after: ClusterFacts, change: ChangeEffect): Effect[] {
    const { key, member, controlPlane, worker, instances, drains = false, irreversible = false } = change;
    const members = staying(before.etcdNodes, after.etcdNodes);
    const controlPlanes = staying(before.controlPlaneNodes, after.controlPlaneNodes);
    const workers = staying(before.workerNodes, after.workerNodes);
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    const onMember = { irreversible, ...(before.etcdNodes.length === 1 ? { api: "outage" as const } : {}) };
    const onControlPlane = {
        drains,
        irreversible,
        ...(change.restartsApiServer ? apiServerRestart(before, after) : {}),
    };
    return [
        ...(member === undefined
            ? []
            : effectOn(members, { text: `${member}, one member at a time`, ...onMember }, key)),
        ...(controlPlane === undefined
            ? []
            : effectOn(controlPlanes, { text: `${controlPlane}, one node at a time`, ...onControlPlane }, key)),
        ...(worker === undefined ? [] : effectOn(workers, { text: worker, drains, irreversible }, key)),
        ...(instances === undefined ? [] : instanceRefresh(pools, key, instances)),
    ];
}

/**
 * How restarting the API servers affects clients. With two or more control planes, requests may pause for a few seconds
 * until another API server takes over. With only one, the API is down.
 */
function apiServerRestart(before: ClusterFacts, after: ClusterFacts): Pick<Impact, "api"> {
    return { api: staying(before.controlPlaneNodes, after.controlPlaneNodes).length > 1 ? "pause" : "outage" };
}

function removals(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const missing = (fact: "etcdNodes" | "controlPlaneNodes" | "workerNodes" | "autoscalingPools"): string[] =>
        before[fact].filter((name) => !after[fact].includes(name));
    const removed = {
        member: missing("etcdNodes"),
        controlPlane: missing("controlPlaneNodes"),
        worker: missing("workerNodes"),
        instances: instancesOf(missing("autoscalingPools")),
    };
    return removalEffects(removed, platforms[after.platform]);
}

function versionEffects(before: ClusterFacts, after: ClusterFacts): ChangeEffect[] {
    const [from, to] = [before.kubernetesVersion, after.kubernetesVersion];
    if (from === to) {
        return [];
    }
    const etcdChanges = before.etcdVersion !== undefined && before.etcdVersion !== after.etcdVersion;
    const drains = parseVersion(from)?.minor !== parseVersion(to)?.minor;
    const drained = drains ? "the node is drained, then " : "";
    return [
        {
            key: `kubernetesVersion ${from} to ${to}`,
            ...(etcdChanges ? { member: `etcd ${before.etcdVersion} becomes ${after.etcdVersion ?? ""}` } : {}),
            controlPlane: `${drained}the static pods and the kubelet restart`,
            worker: `${drained}the kubelet restarts`,
            instances: instanceRefreshText,
            restartsApiServer: true,
            drains,
            // Kubernetes does not support downgrades.
            irreversible: true,
        },
    ];
}

/**
 * Adding or removing external etcd members restarts the API servers, because their flags list every member's address.
 */
function etcdSizeEffects({ etcdNodes: before }: ClusterFacts, { etcdNodes: after }: ClusterFacts): ChangeEffect[] {
    return before.length === after.length
        ? []
        : [{ key: `etcdNodes ${before.length} to ${after.length}`, ...restarts.apiServer }];
}

function etcdAddressEffects(before: ClusterFacts, after: ClusterFacts): ChangeEffect[] {
    const members = readdressedNodes(before, after).filter((name) => after.etcdNodes.includes(name));
    return members.length === 0 ? [] : [{ key: `hosts ${members.join(", ")}`, ...restarts.apiServer }];
}

/** The effects on machines that are not nodes: load balancers, the bastion, and the machine that runs kubectl. */
function auxiliaryEffects(before: ClusterFacts, after: ClusterFacts, { balancerKeys = [] }: PlatformChanges): Effect[] {
    const replaced = [loadBalancer, secondLoadBalancer].flatMap((name) =>
        auxiliaryReplacements(before, after, name).map(([key, effect]) => ({ name, key, effect })),
    );
    const balancers = [
        ...replaced,
        ...balancerKeys.map((key) => ({ name: loadBalancer, key, effect: auxiliaryReplaced })),
    ];
    const isPair = before.machines?.[secondLoadBalancer] !== undefined || before.localLoadBalancers === 2;
    const hasOther = isPair && balancers.length === 1;
    const until = hasOther
        ? "the other load balancer serves the API in the meantime"
        : "the API is unavailable in the meantime";
    return [
        ...balancers.flatMap(({ name, key, effect }) =>
            effectOn([name], { text: `${effect}, and ${until}`, api: hasOther ? "reconnect" : "outage" }, key),
        ),
        ...(isDeepStrictEqual(before.settings.haproxy, after.settings.haproxy)
            ? []
            : effectOn(
                  isPair ? [loadBalancer, secondLoadBalancer] : [loadBalancer],
                  "HAProxy reloads, connections stay open",
                  "haproxy",
              )),
        ...[admin, bastion].flatMap((name) =>
            auxiliaryReplacements(before, after, name).flatMap(([key, effect]) => effectOn([name], effect, key)),
        ),
    ];
}

function kubeProxyEffect(before: string, after: string): string {
    if (after === "none") {
        return "kube-proxy is removed, but its rules stay until the machine reboots";
    }
    return before === "none" ? "kube-proxy is installed" : restarts.kubeProxy.worker;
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
            if (key === "etcdCertSANs" && place === "external") {
                return { key, member: keys[key].setting.controlPlane };
            }
            return key === "etcdExtraArgs" && place === "external"
                ? { key, member: "etcd restarts" }
                : { key, ...setting };
        }),
        ...podEffects("extraVolumes", before, after),
        ...podEffects("extraEnvs", before, after),
        ...patched.flatMap((file) => {
            const target = Object.keys(effectByPatchTarget).find((name) => file.startsWith(name));
            const effect = target === undefined ? undefined : effectByPatchTarget[target];
            return effect === undefined ? [] : [{ key: `patches ${file}`, ...effect }];
        }),
    ];
}

function proxyEffects({ httpProxy: before }: ClusterFacts, { httpProxy: after }: ClusterFacts): ChangeEffect[] {
    const key = before?.url === after?.url ? "noProxy" : "httpProxy";
    return isDeepStrictEqual(before, after) ? [] : [{ key, ...restarts.containerd }];
}

function podSecurityEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const [was, is] = [enforcesBaseline(before.settings), enforcesBaseline(after.settings)];
    const effect = `new pods that violate the baseline Pod Security Standard are ${is ? "refused" : "allowed"}`;
    return was === is ? [] : effectOn(after.controlPlaneNodes, effect, "hardened");
}

/** The effects of changed kernel parameters, which are applied to all nodes at the same time. */
function sysctlEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const nodes = staying(knownNodes(before), knownNodes(after));
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    return isDeepStrictEqual(before.settings.sysctls, after.settings.sysctls)
        ? []
        : [
              ...effectOn(nodes, "kernel parameters change, nothing restarts", "sysctls"),
              ...instanceRefresh(pools, "sysctls"),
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

function poolEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const effects = [
        ...poolSettingEffects(before, after, "poolKubelets", restarts.kubelet.worker),
        ...poolSettingEffects(before, after, "poolContainerds", restarts.containerd.worker),
        ...instanceRefresh(
            staying(before.autoscalingPools, after.autoscalingPools).filter((pool) =>
                changesKubeletFlags(before, after, pool),
            ),
            "kubeletExtraArgs",
        ),
    ];
    // Remove duplicates: an autoscaling pool gets only one instance refresh, even if both its kubelet and its
    // containerd settings change.
    return effects.filter((effect, index) => index === effects.findIndex((other) => isDeepStrictEqual(other, effect)));
}

function poolSettingEffects(
    before: ClusterFacts,
    after: ClusterFacts,
    fact: "poolKubelets" | "poolContainerds",
    effect: string,
): Effect[] {
    const workers = staying(before.workerNodes, after.workerNodes);
    const pools = staying(before.autoscalingPools, after.autoscalingPools);
    return Object.keys({ ...before[fact], ...after[fact] })
        .filter((pool) => !isDeepStrictEqual(before[fact][pool], after[fact][pool]))
        .flatMap((pool) => {
            const nodes = workers.filter((name) => poolOfName(name) === pool);
            const key = `workerPools ${pool}`;
            return [
                ...effectOn(nodes, effect, key),
                ...instanceRefresh(
                    pools.filter((name) => name === pool),
                    key,
                ),
            ];
        });
}

function renewalEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const due = Object.keys(after.renewals).filter((node) => after.renewals[node] !== before.renewals[node]);
    const text = "the certificates are renewed and the static pods restart, one node at a time";
    return effectOn(due, { text, ...apiServerRestart(before, after) }, "certificates expire soon");
}

function workerRenewalEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const [from, to] = [before.workerCertificatesIssued, after.workerCertificatesIssued];
    if (from === undefined || from === to || setsServingCertificate(after.settings.kubelet, after.settings.patches)) {
        return [];
    }
    const due = staying(before.workerNodes, after.workerNodes).filter(
        (name) => !setsServingCertificate(after.poolKubelets[poolOfName(name)] ?? {}),
    );
    return effectOn(due, "the kubelet's serving certificate is renewed without a restart", "certificates expire soon");
}

function staying(before: readonly string[], after: readonly string[]): string[] {
    return after.filter((name) => before.includes(name));
}
