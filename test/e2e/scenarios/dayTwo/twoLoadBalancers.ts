import assert from "node:assert/strict";
import { join } from "node:path";
import { ApiClient } from "../../support/apiClient";
import { isSettled, underTraffic } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { cluster } from "../../support/oneNodeCluster";
import { run } from "../../support/command";
import { holderOfAddress } from "../../support/loadBalancers";
import { isHealthyWith } from "../../support/status";

describe("two local load balancers", () => {
    before(() => cluster.ensure());

    it("take over from a single one in one update, while the API stays available to the nodes", async () => {
        await updated({ localLoadBalancers: 2 });

        assert.equal(await holderOfAddress(cluster), "load-balancer-2");
    });

    it("serve while the first one is dead, and while it is replaced", async () => {
        await run("docker", ["kill", cluster.container("load-balancer")]);

        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1"]);
        await updated({ replace: ["load-balancer"] });
    });

    it("serve while the one with the address is replaced", async () => {
        await updated({ replace: ["load-balancer-2"] });

        assert.equal(await holderOfAddress(cluster), "load-balancer");
    });
});

async function updated(settings: Settings): Promise<void> {
    cluster.configure(settings);
    const predicted = await cluster.predictedSteps();
    const update = cluster.start();
    const asNode = new ApiClient(join(cluster.folder, "kubeconfig"), "https://172.31.215.5:6443");

    await underTraffic(asNode, 5, () => update.succeeds());

    assert.deepEqual(update.events.operations(), predicted);
    await isSettled(cluster);
    await isHealthyWith(cluster, ["control-plane-1"]);
}
