import { nodesOf } from "../../stack/described";
import { type AddonPod, hasFailedToStart } from "../addonPod";
import type { Finding } from "../finding";
import { type Observation, reportOf } from "../observation";
import { valueOf } from "../result";
import type { Rule } from "./rule";

/** How long a ready pod may take to install its netfilter rules. */
const rulesMilliseconds = 30_000;

/**
 * Reports nodes whose pods cannot reach Services, external networks or cluster DNS, and nodes that enforce no
 * NetworkPolicies.
 */
export const networkRule: Rule = (described, seen) => {
    const nodes = nodesOf(described).flatMap(({ name }) => {
        const network = reportOf(seen, name)?.network;
        return network === undefined ? [] : [{ name, network }];
    });
    const pods = valueOf(seen.api)?.addonPods ?? [];
    const enforcing = pods
        .filter((pod) => pod.isReady && pod.name.startsWith("network-policies-") && !isStarting(pod, seen.at))
        .map(({ node }) => node);
    const starting = pods
        .filter((pod) => /^kube-(proxy|flannel)-/.test(pod.name) && isStarting(pod, seen.at))
        .map(({ node }) => node);
    const isDnsDown = nodes.length > 1 && nodes.every(({ network }) => !network.hasDns);
    return [
        ...(isDnsDown ? [noDns("cluster", "no node can reach cluster DNS")] : []),
        ...nodes.flatMap(({ name, network }) => {
            const unreachable = [
                ...(described.hasKubeProxy && !network.hasServices ? [withoutRules(name, "Services", kubeProxy)] : []),
                ...(described.hasFlannel && !network.hasMasquerade
                    ? [withoutRules(name, "external networks", flannel)]
                    : []),
                ...(network.hasDns || isDnsDown ? [] : [noDns(name, "this node cannot reach cluster DNS")]),
            ];
            return [
                ...(described.hasFlannel ? staleBridge(name, seen) : []),
                ...(unreachable.length > 0 && starting.includes(name) ? [stillStarting(name)] : unreachable),
                ...(enforcing.includes(name) && !network.hasPolicies ? [notEnforced(name)] : []),
            ];
        }),
    ];
};

/** Whether a pod may not have installed its rules yet. A Node is Ready, and `up` may end, before flannel has started. */
function isStarting(pod: AddonPod, at: Date): boolean {
    return pod.isReady ? at.getTime() - pod.since.getTime() <= rulesMilliseconds : !hasFailedToStart(pod, at);
}

function stillStarting(subject: string): Finding {
    const what = "the pod network of this node is still starting";
    return { severity: "note", section: "nodes", subject, what, repair: "check again in a minute" };
}

/** Reports a cni0 bridge whose subnet is not the Node's podCIDR, as happens when a deleted Node registers again. */
function staleBridge(subject: string, seen: Observation): Finding[] {
    const actual = reportOf(seen, subject)?.bridgeSubnet;
    const assigned = valueOf(seen.api)?.nodes.find(({ name }) => name === subject)?.registration?.podSubnet;
    if (actual === undefined || assigned === undefined || actual === assigned) {
        return [];
    }
    const what = `the bridge cni0 has the subnet ${actual} instead of ${assigned}, so this node's pods have no network`;
    return [{ severity: "wrong", section: "nodes", subject, what, repair: "run systemctl reboot on the machine" }];
}

const kubeProxy = { name: "kube-proxy", namespace: "kube-system" };
const flannel = { name: "flannel", namespace: "kube-flannel" };

function withoutRules(node: string, lost: string, { name, namespace }: typeof kubeProxy): Finding {
    return {
        severity: "wrong",
        section: "nodes",
        subject: node,
        what: `the netfilter rules of ${name} are missing, so this node's pods cannot reach ${lost}`,
        repair:
            `after a firewall reload, ${name} restores its rules within a minute; otherwise check the logs with ` +
            `npm run kubectl -- logs --namespace ${namespace} --selector k8s-app=${name} --prefix`,
    };
}

function notEnforced(node: string): Finding {
    return {
        severity: "wrong",
        section: "nodes",
        subject: node,
        what: "NetworkPolicies are not enforced on this node",
        repair:
            "for the cause, run npm run kubectl -- logs --namespace kube-system --selector k8s-app=network-policies --container network-policies " +
            "--prefix; the node may lack the kernel module nft_queue",
    };
}

function noDns(subject: string, what: string): Finding {
    return {
        severity: "wrong",
        section: subject === "cluster" ? "cluster" : "nodes",
        subject,
        what,
        repair: "npm run kubectl -- get pods --namespace kube-system --selector k8s-app=kube-dns --output wide",
    };
}
