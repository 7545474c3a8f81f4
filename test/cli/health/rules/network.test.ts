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

    const starting = ["note, nodes, worker-1: the pod network of this node is still starting"];
    const broken = table.map(({ expected }) => `wrong, nodes, worker-1: ${expected}`);
    const pods: [title: string, pod: Partial<AddonPod>, seconds: number, expected: string[]][] = [
        ["flannel is being pulled", { isReady: false }, 100, starting],
        ["flannel has just become ready", {}, 20, starting],
        ["kube-proxy has just become ready", { name: "kube-proxy-x7k2p" }, 20, starting],
        ["flannel has been ready for a while", {}, 40, broken],
        ["flannel does not start", { isReady: false }, 130, broken],
        ["flannel crash-loops", { isReady: false, isCrashLooping: true }, 5, broken],
        ["flannel starts on another node", { node: "worker-2" }, 5, broken],
        ["only CoreDNS starts", { name: "node-dns-x7k2p" }, 5, broken],
    ];
    for (const [title, given, seconds, expected] of pods) {
        it(`treats missing rules as ${expected === starting ? "a note" : "wrong"} if ${title}`, () => {
            const since = new Date(now.getTime() - seconds * 1000);
            const pod = { namespace: "kube-flannel", name: "kube-flannel-ds-x7k2p", node: "worker-1", isReady: true };
            const machines = { "worker-1": { network: none } };

            const found = findings({ machines, addonPods: [{ ...pod, since, ...given }] });

            assert.deepEqual(
                found.filter((line) => !line.endsWith("is not ready")),
                expected,
            );
            assert.ok(!findings({ addonPods: [{ ...pod, since, ...given }] }).includes(starting.join()));
        });
    }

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
