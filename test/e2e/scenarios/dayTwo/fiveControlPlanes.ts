import assert from "node:assert/strict";
import { localCluster } from "../../support/clusters";

describe("a cluster of five control planes", () => {
    const five = localCluster("e2e-five", 242, {
        controlPlaneNodes: 5,
        workerNodes: 0,
    });

    it("comes up with five etcd members", async () => {
        await five.isStarted();

        assert.equal((await five.readyNodes()).length, 5);
        assert.equal((await five.etcdMembers()).filter((member) => member.endsWith(" started")).length, 5);
        await five.stop();
    });
});
