import assert from "node:assert/strict";
import { underTraffic } from "../../support/change";
import { localCluster } from "../../support/clusters";
import { underWorkload } from "../../support/workload";

const cluster = localCluster("e2e-workload", 213, { controlPlaneNodes: 3, workerNodes: 2 });
const untouched = ["control-plane-2", "control-plane-3", "worker-2"];

describe("pods on nodes that stay", () => {
    before(() => cluster.isStarted());
    after(() => cluster.stop());

    for (const [title, settings] of [
        ["a flag of the API server changes", { apiServerExtraArgs: { "max-requests-inflight": "500" } }],
        ["the first control plane is replaced", { replace: ["control-plane-1"] }],
        ["a worker is replaced", { replace: ["worker-1"] }],
        ["a worker is added", { workerNodes: 3 }],
        ["a worker is removed", { workerNodes: 2 }],
    ] as const) {
        it(`lose no lookup and no call while ${title}`, async () => {
            cluster.configure(settings);

            const failed = await underWorkload(cluster, untouched, () =>
                underTraffic(cluster.api, 5, () => cluster.start().succeeds()),
            );

            assert.equal(failed, 0);
        });
    }
});
