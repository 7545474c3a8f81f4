import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { firstRelease, programOf } from "../../../support/earlierRelease";
import { autoscalerWorks, metricsSeconds } from "../../support/autoscaler";
import { isSettled, underTraffic } from "../../support/change";
import { startDocker } from "../../support/cluster";
import { controlPlanes, localCluster } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { policiesHold } from "../../support/policies";
import { isHealthyWith } from "../../support/status";

const cluster = localCluster("e2e-format", 218, {
    kubernetesVersion: defaultKubernetes,
    controlPlaneNodes: 3,
    workerNodes: 2,
});

describe("a running cluster with state format 1", () => {
    before(async function () {
        const folder = programOf(firstRelease, this);
        await startDocker();
        await cluster.upWith(folder);
        rmSync(folder, { recursive: true });
    });

    after(() => cluster.stop());

    it("migrates in one update that matches its preview, keeping its nodes and API availability", async () => {
        const nodes = () => cluster.kubectl(["get", "nodes", "--output", "jsonpath={.items[*].metadata.uid}"]);
        const before = await nodes();
        const predicted = await cluster.predictedSteps();

        const update = cluster.start();
        await underTraffic(cluster.api, 5, () => update.succeeds());

        assert.deepEqual(update.events.operations(), predicted);
        assert.equal(await nodes(), before);
        await isSettled(cluster);
        await waitFor("metrics", metricsSeconds, () => cluster.kubectl(["top", "nodes"]));
        await isHealthyWith(cluster, controlPlanes);
    });

    it("supports a HorizontalPodAutoscaler afterwards", () => autoscalerWorks(cluster));

    it("enforces NetworkPolicies afterwards", () => policiesHold(cluster, "worker-1", "worker-2"));
});
