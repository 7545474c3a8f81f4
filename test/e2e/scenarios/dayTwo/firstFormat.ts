import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { programOfFirstFormat } from "../../../support/firstFormat";
import { autoscalerWorks, metricsSeconds } from "../../support/autoscaler";
import { isSettled, underTraffic } from "../../support/change";
import { startDocker } from "../../support/cluster";
import { controlPlanes, localCluster } from "../../support/clusters";
import { run, waitFor } from "../../support/command";
import { policiesHold } from "../../support/policies";
import { isHealthyWith } from "../../support/status";

const cluster = localCluster("e2e-format", 218, { controlPlaneNodes: 3, workerNodes: 2 });

describe("a running cluster with format 1 of the state", () => {
    before(async function () {
        const folder = programOfFirstFormat(this);
        await startDocker();
        // It makes the stack, and the status writes its kubeconfig.
        await cluster.pulumi("preview").succeeds();
        const stack = ["--stack", cluster.stack, "--config-file", join(cluster.folder, `Pulumi.${cluster.stack}.yaml`)];
        const flags = ["--yes", "--skip-preview", "--skip-plugin-pre-install", ...stack];
        await run("pulumi", ["up", ...flags], { folder, environment: cluster.backendEnvironment() });
        rmSync(folder, { recursive: true });
        await cluster.status();
    });

    after(() => cluster.stop());

    it("takes this program in one update as its preview says, with the same nodes and an API that answers", async () => {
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

    it("has a HorizontalPodAutoscaler work then", () => autoscalerWorks(cluster));

    it("enforces NetworkPolicies then", () => policiesHold(cluster, "worker-1", "worker-2"));
});
