import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { addonsAreRolledOut, underTraffic } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { controlPlanes, localCluster } from "../../support/clusters";
import { underWorkload } from "../../support/workload";

const from = "1.36.4";
const cluster = localCluster("e2e-workload", 213, { kubernetesVersion: from, controlPlaneNodes: 3, workerNodes: 2 });
const untouched = ["control-plane-2", "control-plane-3", "worker-2"];

describe("pods on nodes that remain in the cluster", function () {
    this.timeout(1_800_000);
    before(() => cluster.isStarted());
    after(() => cluster.stop());

    // A drain leaves the pods of a DaemonSet where they are.
    loseNothing("Kubernetes is upgraded", { kubernetesVersion: defaultKubernetes }, [
        ...controlPlanes,
        "worker-1",
        "worker-2",
    ]);
    loseNothing("a flag of the API server changes", { apiServerExtraArgs: { "max-requests-inflight": "500" } });
    loseNothing("the first control plane is replaced", { replace: ["control-plane-1"] });
    loseNothing("a worker is replaced", { replace: ["worker-1"] });
    loseNothing("a worker is added", { workerNodes: 3 });
    loseNothing("a worker is removed", { workerNodes: 2 });
});

function loseNothing(title: string, settings: Settings, nodes: readonly string[] = untouched): void {
    it(`see no failed DNS lookup or request while ${title}`, async () => {
        cluster.configure(settings);

        const failed = await underWorkload(cluster, nodes, async () => {
            await underTraffic(cluster.api, 5, () => cluster.start().succeeds());
            await addonsAreRolledOut(cluster);
        });

        assert.equal(failed, 0);
    });
}
