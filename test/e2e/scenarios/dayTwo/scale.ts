import { change } from "../../support/change";
import { cluster } from "../../support/dayTwoCluster";
import { controlPlanesAre } from "../../support/nodes";

const clusterSteps = ["declare", "load-balancer-haproxy"];

/** With fewer than three members, etcd briefly loses quorum when one joins or leaves. */
const gapOfFewMembers = 20;

describe("the number of control planes", () => {
    before(() => cluster.reset());

    const sizes: { from: number; to: number; changed: number[]; longestGapSeconds?: number }[] = [
        { from: 3, to: 5, changed: [4, 5] },
        { from: 5, to: 3, changed: [4, 5] },
        { from: 3, to: 1, changed: [2, 3], longestGapSeconds: gapOfFewMembers },
        { from: 1, to: 3, changed: [2, 3], longestGapSeconds: gapOfFewMembers },
    ];

    for (const { from, to, changed, ...limit } of sizes) {
        it(`scales from ${from} to ${to} in one update`, async () => {
            const machines = changed.map((number) => `control-plane-${number}`);

            await change(cluster, { controlPlaneNodes: to }, { machines, clusterSteps, ...limit });

            await controlPlanesAre(
                cluster,
                Array.from({ length: to }, (_, index) => index + 1),
            );
        });
    }
});
