import assert from "node:assert/strict";
import { clusterDataMarker } from "../../../components/cluster/restore";
import { mockPulumi } from "../../support/mockPulumi";

describe("the marker for a cluster's data", () => {
    it("is replaced by each update that restores a snapshot", async () => {
        const engine = await mockPulumi();
        clusterDataMarker("dev-data", true);

        const { inputs, options } = await engine.resource("dev-data");

        assert.match(JSON.stringify(inputs.keepers), /^\{"restore":"20\d\d-.*Z"\}$/);
        assert.deepEqual(options.ignoreChanges, []);
        assert.equal(options.deleteBeforeReplace, true);
    });

    it("is unchanged by any other update", async () => {
        const engine = await mockPulumi();
        clusterDataMarker("dev-data", false);

        assert.deepEqual((await engine.resource("dev-data")).options.ignoreChanges, ["keepers"]);
    });
});
