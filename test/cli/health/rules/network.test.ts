import assert from "node:assert/strict";
import type { AddonPod } from "../../../../cli/health/addonPod";
import { describedBy } from "../../../support/describedBy";
import { networkRule } from "../../../../cli/health/rules/network";
import { findings } from "../../../support/findings";
import { describedCluster, now, seenCluster, stackOutputs } from "../../../support/seenCluster";

const works = { hasServices: true, hasMasquerade: true, hasDns: true, hasPolicies: true };
const none = { hasServices: false, hasMasquerade: false, hasDns: false, hasPolicies: false };

describe("the health rule for the pod network", () => {
    const table = [
        {
            title: "reports a node without the rules of kube-proxy",
            network: { ...works, hasServices: false },
            expected: "the netfilter rules of kube-proxy are missing, so this node's pods cannot reach Services",
        },
        {
            title: "reports a node without the rules of flannel",
            network: { ...works, hasMasquerade: false },
            expected: "the netfilter rules of flannel are missing, so this node's pods cannot reach external networks",
        },
        {
            title: "reports a node that cannot reach cluster DNS",
            network: { ...works, hasDns: false },
            expected: "this node cannot reach cluster DNS",
        },
    ];

    table.forEach(({ title, network, expected }) => {
        it(title, () => {
            assert.deepEqual(findings({ machines: { "worker-1": { network } } }), [
                `wrong, nodes, worker-1: ${expected}`,
            ]);
        });
    });

    it("reports a node that does not enforce NetworkPolicies, after a grace period for its pod", () => {
        const machines = { "worker-1": { network: { ...works, hasPolicies: false } } };
        const pod = (seconds: number): AddonPod => ({
            namespace: "kube-system",
            name: "network-policies-x7k2p",
            node: "worker-1",
            isReady: true,
            since: new Date(now.getTime() - seconds * 1000),
        });

        assert.deepEqual(findings({ machines, addonPods: [pod(40)] }), [
            "wrong, nodes, worker-1: NetworkPolicies are not enforced on this node",
        ]);
        assert.deepEqual(findings({ machines, addonPods: [pod(20)] }), []);
        assert.deepEqual(findings({ machines }), []);
    });

    it("reports only once that no node can reach cluster DNS", () => {
        const network = { ...works, hasDns: false };
        const names = describedCluster().machines.map(({ name }) => name);
        const machines = Object.fromEntries(names.slice(1).map((name) => [name, { network }]));

        assert.deepEqual(findings({ machines }), ["wrong, cluster, cluster: no node can reach cluster DNS"]);
    });

    it("expects no rules from a disabled CNI or kube-proxy", () => {
        const outputs = stackOutputs();
        const described = describedBy({
            ...outputs,
            facts: { ...(outputs["facts"] as object), cni: "none", settings: { kubeProxyMode: "none" } },
        });
        const seen = seenCluster(described, { machines: { "worker-1": { network: { ...none, hasDns: true } } } });

        assert.deepEqual(networkRule(described, seen, { certificateDays: 30 }), []);
    });

    it("does not report a machine that is not a node yet", () => {
        assert.deepEqual(findings({ machines: { "worker-1": { network: undefined } } }), []);
    });
});
