import { change, type Expectations } from "../../support/change";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { controlPlanesAre, workersAre } from "../../support/nodes";

const clusterSteps = ["declare", "load-balancer-haproxy"];

/** With fewer than three members, etcd briefly loses quorum when one joins or leaves. */
const ofFewMembers: Omit<Expectations, "machines"> = { clusterSteps, longestGapSeconds: 20, isReviewed: true };

describe("the number of control planes", () => {
    before(() => cluster.ensure(withWorkers(2)));

    it("scales from 3 to 5 in one update", async () => {
        await change(cluster, { controlPlaneNodes: 5 }, { machines: named(4, 5), clusterSteps });

        await controlPlanesAre(cluster, [1, 2, 3, 4, 5]);
    });

    it("scales from 5 to 3 in one update", async () => {
        await change(cluster, { controlPlaneNodes: 3 }, { machines: named(4, 5), clusterSteps });

        await controlPlanesAre(cluster, [1, 2, 3]);
    });

    it("scales from 3 to 1 in an update that also removes a named worker, as the review predicts", async () => {
        const machines = [...named(2, 3), "worker-2"];

        await change(cluster, { controlPlaneNodes: 1, withoutNodes: ["worker-2"] }, { machines, ...ofFewMembers });

        await controlPlanesAre(cluster, [1]);
        await workersAre(cluster, [1]);
    });

    it("scales from 1 to 3 in one update, as the review predicts", async () => {
        await change(cluster, { controlPlaneNodes: 3 }, { machines: named(2, 3), ...ofFewMembers });

        await controlPlanesAre(cluster, [1, 2, 3]);
    });
});

function named(...numbers: number[]): string[] {
    return numbers.map((number) => `control-plane-${number}`);
}
