import assert from "node:assert/strict";
import { mockCluster, stepsBefore } from "../../support/mockCluster";

const nodes = ["control-plane-1", "worker-1"];
const members = ["control-plane-1-membership", "worker-rollout"];

describe("MetricsServer", () => {
    it("starts while the nodes of a new cluster join, and registers its API when all have joined", async () => {
        const engine = await mockCluster({});

        assert.deepEqual(await stepsBefore(engine, "metrics-server-start"), [
            "dev-init",
            "dev-kubectl",
            "dev-load-balancer-haproxy",
        ]);
        assert.deepEqual(
            await stepsBefore(engine, "metrics-server-serve"),
            [...members, "metrics-server-start"].sort(),
        );
    });

    it("starts in an existing cluster once all nodes have its image and verifiable certificates", async () => {
        assert.deepEqual(
            await stepsBefore(await mockCluster({}, { knownNodes: nodes }), "metrics-server-start"),
            members,
        );
    });

    it("is removed by one step with `none`", async () => {
        const steps = (await (await mockCluster({ metricsServer: "none" }, { knownNodes: nodes })).resources())
            .map(({ name }) => name)
            .filter((name) => name.startsWith("metrics-server-"));

        assert.deepEqual(steps, ["metrics-server-remove"]);
    });
});
