import { policiesHold } from "../support/policies";
import { cluster } from "../support/shared";

describe("NetworkPolicies", () => {
    before(() => cluster.isStarted());

    it("are enforced between pods on the same node and across nodes", async () => {
        await policiesHold(cluster, "worker-1", "worker-2");
    });
});
