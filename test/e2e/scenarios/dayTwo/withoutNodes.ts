import assert from "node:assert/strict";
import { change } from "../../support/change";
import { joinsAfterTokenExpiry } from "../../support/expiredToken";
import type { Moment } from "../../support/interrupted";
import { survivesKills, survivesLoss } from "../../support/kills";
import { workersAre } from "../../support/nodes";
import { cluster } from "../../support/workerCluster";

const removal = {
    before: { workerNodes: 3, workerPools: undefined, withoutNodes: undefined },
    change: { withoutNodes: ["worker-2"] },
};

describe("a worker listed in withoutNodes", () => {
    before(async () => {
        await cluster.ensure(removal.before);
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
        await workersAre(cluster, [2, 3]);
    });

    it("is added again when its name is removed from the list", async () => {
        await change(cluster, { withoutNodes: undefined }, { machines: ["worker-1"], clusterSteps: ["declare"] });

        await workersAre(cluster, [1, 2, 3]);
    });
});

describe("removing a worker, when the engine is killed", () => {
    const moments: readonly Moment[] = [
        ["delete worker-2-admit", 100],
        ["delete worker-2-admit", 1500],
        [`create-replacement ${cluster.stack}-declare`, 300],
        ["create-replacement worker-rollout", 300],
        ["delete worker-2-prepare", 10],
        ["delete worker-2-join", 10],
        ["delete worker-2-admit", 500],
        ["delete worker-2-admit", 1000],
        ["delete worker-2-admit", 3000],
        ["delete machines-worker-2", 200],
    ];

    survivesKills(cluster, { ...removal, moments }, () => workersAre(cluster, [1, 3]));
});

describe("permanent loss, mid-update, of a worker that is being removed", () => {
    const moment: Moment = ["delete worker-2-admit", 500];

    survivesLoss(cluster, { ...removal, machine: "worker-2", moment, flags: [] }, () => workersAre(cluster, [1, 3]));
});

describe("adding a worker, when the update resumes after its bootstrap token has expired", () => {
    before(() => cluster.ensure({ ...removal.before, ...removal.change }));

    it("admits the worker again", async () => {
        cluster.configure({ withoutNodes: [] });

        await joinsAfterTokenExpiry(cluster, "worker-2", "create");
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
