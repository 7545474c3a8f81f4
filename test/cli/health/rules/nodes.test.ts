import assert from "node:assert/strict";
import { checkHealth } from "../../../../cli/health/checkHealth";
import type { NodeObject } from "../../../../cli/health/nodeObject";
import { describedBy } from "../../../support/describedBy";
import { findings } from "../../../support/findings";
import { describedCluster, now, seenCluster, stackOutputs } from "../../../support/seenCluster";
import { valueOf } from "../../../../cli/health/result";

const described = describedCluster();
const nodes = valueOf(seenCluster(described).api)?.nodes ?? [];
const uninitialized = { taints: ["node.cloudprovider.kubernetes.io/uninitialized"] };

/** The nodes of a healthy cluster, with overrides for one of them. */
function nodesWith(name: string, changes: Partial<NodeObject>): NodeObject[] {
    return nodes.map((node) => (node.name === name ? { ...node, ...changes } : node));
}

function selfJoined(changes: Partial<NodeObject>): NodeObject[] {
    return nodesWith("worker-1", changes).slice(-2, -1);
}

describe("the health rule for nodes", () => {
    const table: { title: string; seen: Parameters<typeof findings>[0]; expected: string[] }[] = [
        {
            title: "reports a node that is not Ready, with its condition's message",
            seen: { api: nodesWith("worker-1", { isReady: false, message: "Kubelet stopped posting." }) },
            expected: ["wrong, nodes, worker-1: is not Ready: Kubelet stopped posting."],
        },
        {
            title: "reports nodes that have waited long for a cloud controller",
            seen: {
                api: [
                    ...nodesWith("worker-1", uninitialized),
                    ...selfJoined({ ...uninitialized, name: "i-1", selfJoinedFor: "batch" }),
                    ...selfJoined({ ...uninitialized, name: "i-2", selfJoinedFor: "batch", since: now }),
                ],
            },
            expected: [
                "wrong, nodes, worker-1: accepts no pods, because no cloud controller has initialized it",
                "wrong, nodes, i-1: accepts no pods, because no cloud controller has initialized it",
            ],
        },
        {
            title: "notes a kubelet whose graceful node shutdown is inactive",
            seen: { machines: { "worker-1": { delaysShutdown: false }, "worker-2": { delaysShutdown: true } } },
            expected: ["note, nodes, worker-1: shutdownGracePeriod is set, but graceful node shutdown is not active"],
        },
        {
            title: "reports a machine without a Node",
            seen: { api: nodes.filter(({ name }) => name !== "worker-2") },
            expected: ["wrong, nodes, worker-2: is in the configuration, but not a node of the cluster"],
        },
        {
            title: "reports a node that is not in the configuration",
            seen: {
                api: [
                    ...nodes,
                    ...nodesWith("worker-1", {})
                        .slice(-1)
                        .map((node) => ({ ...node, name: "stray" })),
                ],
            },
            expected: ["wrong, nodes, stray: is a node of the cluster, but not in the configuration"],
        },
        {
            title: "recognizes nodes of configured auto scaling pools, and reports those that stay NotReady",
            seen: {
                api: [
                    ...nodes,
                    ...selfJoined({ name: "i-1", selfJoinedFor: "batch" }),
                    ...selfJoined({ name: "i-2", selfJoinedFor: "batch", isReady: false, message: "gone" }),
                    ...selfJoined({ name: "i-6", selfJoinedFor: "batch", isReady: false, since: now }),
                    ...selfJoined({ name: "i-3", selfJoinedFor: "of-nobody" }),
                    ...selfJoined({ name: "i-4", selfJoinedFor: "batch", kubeletVersion: "1.36.4" }),
                    ...selfJoined({ name: "i-5", selfJoinedFor: "batch", pressures: ["PIDPressure: too many"] }),
                ],
            },
            expected: [
                "wrong, nodes, i-2: is not Ready: gone",
                "wrong, nodes, i-3: is a node of the cluster, but not in the configuration",
                "wrong, nodes, i-5: PIDPressure: too many",
                "note, nodes, i-4: kubelet 1.36.4 is running, but 1.37.1 is configured",
            ],
        },
        {
            title: "reports a node's pressure conditions",
            seen: { api: nodesWith("worker-1", { pressures: ["DiskPressure: kubelet has disk pressure"] }) },
            expected: ["wrong, nodes, worker-1: DiskPressure: kubelet has disk pressure"],
        },
        {
            title: "notes a cordoned node",
            seen: { api: nodesWith("worker-1", { isSchedulable: false }) },
            expected: ["note, nodes, worker-1: accepts no new pods (cordoned)"],
        },
        {
            title: "compares the kubelet with the configured version, as the machine reports it",
            seen: {
                machines: {
                    "worker-1": {
                        services: [{ name: "kubelet", state: "active", running: "1.36.4", installed: "1.36.4" }],
                    },
                },
            },
            expected: ["wrong, nodes, worker-1: kubelet 1.36.4 is running, but 1.37.1 is configured"],
        },
        {
            title: "takes the kubelet's version from the API when the machine is unreachable",
            seen: {
                machines: { "worker-1": "timed out" },
                api: nodesWith("worker-1", { kubeletVersion: "1.36.4" }),
            },
            expected: [
                "wrong, nodes, worker-1: kubelet 1.36.4 is running, but 1.37.1 is configured",
                "unknown, nodes, worker-1: SSH check failed: timed out",
            ],
        },
        {
            title: "reports control plane components that run the wrong version or are missing",
            seen: {
                machines: {
                    "control-plane-2": {
                        components: [
                            { name: "kube-apiserver", tag: "v1.36.4", isReady: true },
                            { name: "kube-controller-manager", tag: "v1.37.1", isReady: true },
                        ],
                    },
                },
            },
            expected: [
                "wrong, nodes, control-plane-2: kube-apiserver 1.36.4 is running, but 1.37.1 is configured",
                "wrong, nodes, control-plane-2: kube-scheduler is not running",
            ],
        },
        {
            title: "reports a component that runs and is not ready",
            seen: {
                machines: {
                    "control-plane-1": {
                        components: ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map((name) => ({
                            name,
                            tag: "v1.37.1",
                            isReady: name !== "kube-scheduler",
                        })),
                    },
                },
            },
            expected: ["wrong, nodes, control-plane-1: kube-scheduler is not ready"],
        },
        {
            title: "reports an API that does not answer while machines do",
            seen: { api: "connect ECONNREFUSED 127.0.0.1:16443" },
            expected: ["wrong, cluster, cluster: the API server does not answer: connect ECONNREFUSED 127.0.0.1:16443"],
        },
        {
            title: "reports an unknown state if this computer has no route to the API",
            seen: { api: "there is no way to it from here", isCutOff: true },
            expected: ["unknown, cluster, cluster: the API server does not answer: there is no way to it from here"],
        },
    ];
    table.forEach(({ title, seen, expected }) => {
        it(title, () => {
            assert.deepEqual(findings(seen), expected);
        });
    });

    it("accepts another version only of a component whose image a patch sets", () => {
        const image = "spec: {containers: [{name: kube-apiserver, image: 'registry.k8s.io/kube-apiserver:v1.37.9'}]}";
        const patches = { "kube-apiserver.yaml": image, "kube-scheduler.yaml": "spec: {priority: 1}" };
        const outputs = stackOutputs();
        const patched = describedBy({ ...outputs, facts: { ...(outputs["facts"] as object), settings: { patches } } });
        const components = [
            { name: "kube-apiserver", tag: "v1.37.9", isReady: true },
            { name: "kube-controller-manager", tag: "v1.37.1", isReady: true },
            { name: "kube-scheduler", tag: "v1.37.9", isReady: true },
        ];
        const seen = seenCluster(patched, { machines: { "control-plane-2": { components } } });

        const found = checkHealth(patched, seen, { certificateDays: 30 }).filter(({ severity }) => severity !== "note");

        assert.deepEqual(
            found.map(({ what }) => what.split(" ")[0]),
            ["kube-scheduler"],
        );
    });

    it("does not blame the cluster when nothing at all can be reached", () => {
        const silent = Object.fromEntries(described.machines.map(({ name }) => [name, "No route to host"]));

        const severities = findings({ api: "timed out", machines: silent }).map((text) => text.split(",")[0]);

        assert.deepEqual([...new Set(severities)], ["unknown"]);
    });
});
