import assert from "node:assert/strict";
import { change, isSettled } from "../support/change";
import { controlPlanesAre, machineOf } from "../support/nodes";
import { policiesHold } from "../support/policies";
import { cluster } from "../support/shared";

describe("the `replace` setting", () => {
    before(() => cluster.isStarted());

    it("replaces the first control plane when it is listed", async () => {
        const before = await machineOf(cluster, "control-plane-1");

        await change(cluster, { replace: ["control-plane-1"] }, { machines: ["control-plane-1"] });

        assert.notEqual(await machineOf(cluster, "control-plane-1"), before);
        await controlPlanesAre(cluster, [1, 2, 3]);
        await policiesHold(cluster, "control-plane-1", "worker-1");
    });

    it("changes nothing when the name is removed", async () => {
        cluster.configure({ replace: [] });

        await isSettled(cluster);
    });
});
