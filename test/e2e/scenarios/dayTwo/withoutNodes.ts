import assert from "node:assert/strict";
import { change, isSettled } from "../../support/change";
import { cluster } from "../../support/dayTwoCluster";

describe("a worker listed in withoutNodes", () => {
    before(async () => {
        await cluster.reset({ workerNodes: 3 });
        await cluster.kubectl(["apply", "--filename", "-"], await keptPod());
        await cluster.kubectl(["rollout", "status", "deployment/kept", "--timeout", "120s"]);
    });

    after(async () => {
        await cluster.kubectl(["delete", "deployment,poddisruptionbudget", "kept", "--ignore-not-found"]);
    });

    it("stays while a PodDisruptionBudget blocks its drain, and the error names the pod and the budget", async () => {
        cluster.configure({ withoutNodes: ["worker-1"] });

        const output = await cluster.start().fails();

        assert.match(output, /FAILED {2}worker-1, while: draining the node/);
        assert.match(output, /pod default\/kept-\S+ is blocked by the PodDisruptionBudget kept, which needs 1 healthy/);
        const path = "jsonpath={.spec.unschedulable}";
        assert.equal(await cluster.kubectl(["get", "node", "worker-1", "--output", path]), "");
    });

    it("is removed by the next up once the budget allows it", async () => {
        const budget = ["poddisruptionbudget", "kept", "--type", "merge"];
        await cluster.kubectl(["patch", ...budget, "--patch", '{"spec":{"minAvailable":0}}']);

        await change(cluster, {}, { machines: ["worker-1"] });

        assert.ok(!(await cluster.machines()).includes("worker-1"));
        assert.deepEqual(
            (await cluster.readyNodes()).filter((name) => name.startsWith("worker-")),
            ["worker-2", "worker-3"],
        );
    });

    it("is added again when its name is removed from the list", async () => {
        await change(cluster, { withoutNodes: [] }, { machines: ["worker-1"], clusterSteps: ["declare"] });

        await isSettled(cluster);
    });
});

/** A pod that only fits on worker-1, and a budget that keeps it there. */
async function keptPod(): Promise<unknown> {
    const image = await cluster.imageWithShell();
    const metadata = { name: "kept", labels: { app: "kept" } };
    const selector = { matchLabels: metadata.labels };
    const spec = {
        nodeSelector: { "kubernetes.io/hostname": "worker-1" },
        terminationGracePeriodSeconds: 0,
        containers: [{ name: "kept", image, command: ["/bin/busybox", "sleep", "86400"] }],
    };
    return {
        apiVersion: "v1",
        kind: "List",
        items: [
            { apiVersion: "apps/v1", kind: "Deployment", metadata, spec: { selector, template: { metadata, spec } } },
            { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata, spec: { selector, minAvailable: 1 } },
        ],
    };
}
