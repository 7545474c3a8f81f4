import assert from "node:assert/strict";
import { change, changeWithLoadBalancer } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { run } from "../../support/command";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { controlPlanesAre, machineOf } from "../../support/nodes";

describe("the `replace` setting", () => {
    before(() => cluster.ensure(withWorkers(1)));

    it("replaces all three control planes in one update, one at a time", async () => {
        const before = await Promise.all(controlPlanes.map((node) => machineOf(cluster, node)));

        await change(cluster, { replace: controlPlanes }, { machines: controlPlanes, inTurn: controlPlanes });

        const after = await Promise.all(controlPlanes.map((node) => machineOf(cluster, node)));
        assert.deepEqual(
            after.filter((machine) => before.includes(machine)),
            [],
        );
        await controlPlanesAre(cluster, [1, 2, 3]);
    });

    it("replaces a control plane whose machine is dead", async () => {
        cluster.configure({ replace: undefined });
        await cluster.start().succeeds();
        await run("docker", ["kill", cluster.container("control-plane-2")]);

        await change(cluster, { replace: ["control-plane-2"] }, { machines: ["control-plane-2"] });

        await controlPlanesAre(cluster, [1, 2, 3]);
    });

    it("replaces a dead load balancer together with nodes", async () => {
        await run("docker", ["kill", cluster.container("load-balancer")]);

        await changeWithLoadBalancer(cluster, ["control-plane-1", "worker-1"]);

        await controlPlanesAre(cluster, [1, 2, 3]);
    });
});
