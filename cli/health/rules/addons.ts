import { hasFailedToStart } from "../addonPod";
import type { Finding } from "../finding";
import { valueOf } from "../result";
import type { NodeObject } from "../nodeObject";
import type { Rule } from "./rule";

/** Addons whose two replicas must run on different nodes. With only one available node, one replica stays Pending. */
const spread = /^(coredns|pulumi-kubeadm-metrics-server)-/;

function canRunAddons({ isReady, isSchedulable, taints }: NodeObject): boolean {
    return isReady && isSchedulable && taints.every((key) => key === "node-role.kubernetes.io/control-plane");
}

/** Reports addon pods that are unscheduled or not ready. Ignores pods on NotReady nodes. */
export const addonRule: Rule = (_described, { api, at }) => {
    const { nodes = [], addonPods = [] } = valueOf(api) ?? {};
    const notReady = nodes.filter(({ isReady }) => !isReady).map(({ name }) => name);
    const mayWait = nodes.filter(canRunAddons).length < 2;
    return addonPods
        .filter(({ name, node }) => !(mayWait && node === "" && spread.test(name)))
        .filter((pod) => hasFailedToStart(pod, at) && !notReady.includes(pod.node))
        .map(({ namespace, name, node }): Finding => {
            const repair = `npm run kubectl -- describe pod --namespace ${namespace} ${name}`;
            return node === ""
                ? {
                      severity: "wrong",
                      section: "cluster",
                      subject: "cluster",
                      what: `${name} cannot be scheduled`,
                      repair,
                  }
                : { severity: "wrong", section: "nodes", subject: node, what: `${name} is not ready`, repair };
        });
};
