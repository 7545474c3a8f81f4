import assert from "node:assert/strict";
import type { AddonPod } from "../../../../cli/health/addonPod";
import { valueOf } from "../../../../cli/health/result";
import { findings } from "../../../support/findings";
import { describedCluster, now, seenCluster } from "../../../support/seenCluster";

const nodes = valueOf(seenCluster(describedCluster()).api)?.nodes ?? [];

describe("the health rule for addons", () => {
    const broken: AddonPod = {
        namespace: "kube-system",
        name: "kube-proxy-x7k2p",
        node: "worker-1",
        isReady: false,
        since: new Date(now.getTime() - 130_000),
    };
    const table: { title: string; pod: AddonPod; expected: string[] }[] = [
        {
            title: "reports a pod that is not ready, with its node",
            pod: broken,
            expected: ["wrong, nodes, worker-1: kube-proxy-x7k2p is not ready"],
        },
        {
            title: "reports an unschedulable pod",
            pod: { ...broken, node: "" },
            expected: ["wrong, cluster, cluster: kube-proxy-x7k2p cannot be scheduled"],
        },
        { title: "does not report a ready pod", pod: { ...broken, isReady: true }, expected: [] },
        {
            title: "allows a new pod time to start",
            pod: { ...broken, since: new Date(now.getTime() - 110_000) },
            expected: [],
        },
        {
            title: "does not report a pod whose node is not Ready",
            pod: { ...broken, node: "worker-2" },
            expected: [],
        },
    ];
    it("allows a pending second CoreDNS pod if there is no second node", () => {
        const waiting = { ...broken, name: "coredns-5d78c9869d-abcde", node: "" };
        const away = [{ isReady: false }, { isSchedulable: false }, { taints: ["dedicated"] }, { isReady: false }];
        const taints = ["node-role.kubernetes.io/control-plane"];
        const alone = nodes.map((node, index) => ({ ...node, taints, ...away[index - 1] }));
        const saidOf = (api: typeof nodes): string[] =>
            findings({ api, addonPods: [waiting] }).filter((line) => line.includes("coredns"));

        assert.deepEqual(saidOf(alone), []);
        assert.deepEqual(saidOf(nodes), ["wrong, cluster, cluster: coredns-5d78c9869d-abcde cannot be scheduled"]);
    });

    table.forEach(({ title, pod, expected }) => {
        it(title, () => {
            const api = nodes.map((node) => ({ ...node, isReady: node.name !== "worker-2" }));

            const found = findings({ api, addonPods: [pod] });

            assert.deepEqual(
                found.filter((line) => line.includes(pod.name)),
                expected,
            );
        });
    });
});
