import assert from "node:assert/strict";
import { isSettled, underTraffic } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { killed, killedAt, type Moment } from "../../support/interrupted";
import { survivesKills, type KilledChange } from "../../support/kills";
import { cluster } from "../../support/dayTwoCluster";
import { controlPlanesAre } from "../../support/nodes";

interface ChangeOfNodes extends Omit<KilledChange, "before"> {
    readonly title: string;
    readonly workers: readonly string[];
}

const changes: readonly ChangeOfNodes[] = [
    {
        title: "replacing the first control plane",
        change: { replace: ["control-plane-1"] },
        workers: ["worker-1", "worker-2", "worker-3"],
        moments: [
            ["delete-replaced control-plane-1-admit", 1500],
            ["create-replacement control-plane-1-join", 3000],
            ["create-replacement control-plane-1-join", 8000],
            ["create-replacement control-plane-1-membership", 100],
            ["delete-replaced control-plane-1-membership", 100],
            ["delete-replaced machines-control-plane-1", 200],
            ["create-replacement machines-control-plane-1", 500],
            ["create-replacement control-plane-1-prepare", 1000],
            ["create-replacement control-plane-1-admit", 300],
            ["create-replacement control-plane-1-settle", 1000],
        ],
    },
    {
        title: "removing a worker",
        change: { withoutNodes: ["worker-2"] },
        workers: ["worker-1", "worker-3"],
        moments: [
            ["delete worker-2-admit", 100],
            ["delete worker-2-admit", 1500],
            ["create-replacement e2e-day2-declare", 300],
            ["create-replacement worker-rollout", 300],
            ["delete worker-2-prepare", 10],
            ["delete worker-2-join", 10],
            ["delete worker-2-admit", 500],
            ["delete worker-2-admit", 1000],
            ["delete worker-2-admit", 3000],
            ["delete machines-worker-2", 200],
        ],
    },
    {
        title: "replacing all control planes",
        change: { replace: controlPlanes },
        workers: ["worker-1", "worker-2", "worker-3"],
        moments: [
            ["delete-replaced control-plane-1-admit", 4000],
            ["create-replacement control-plane-2-join", 4000],
            ["create-replacement control-plane-3-join", 2000],
            ["delete-replaced control-plane-3-admit", 1000],
            ["create-replacement machines-control-plane-2", 500],
            ["create-replacement machines-control-plane-3", 500],
            ["create-replacement control-plane-1-prepare", 1000],
            ["create-replacement control-plane-1-join", 5000],
            ["create-replacement control-plane-2-settle", 500],
            ["create-replacement control-plane-3-settle", 1000],
        ],
    },
];

for (const { title, workers, ...change } of changes) {
    describe(`${title}, when the engine is killed`, () => {
        survivesKills(cluster, { before: { workerNodes: 3 }, ...change }, async () => {
            await controlPlanesAre(cluster, [1, 2, 3]);
            assert.deepEqual(
                (await cluster.readyNodes()).filter((name) => name.startsWith("worker-")),
                workers,
            );
        });
    });
}

describe("a control plane replacement that is reverted midway", () => {
    before(() => cluster.reset());

    const moments: readonly { title: string; moment: Moment }[] = [
        { title: "makes the control plane a member again", moment: ["delete-replaced control-plane-3-token", 10] },
        {
            title: "makes the control plane a member again, on a new machine, when its old one was being deleted",
            moment: ["delete-replaced machines-control-plane-3", 300],
        },
    ];
    for (const { title, moment } of moments) {
        it(title, () => isTakenBack(() => killedAt(cluster, moment)));
    }

    it("makes the control plane a member again when its Node was deleted but its eviction had not finished", async () => {
        const isGone = async () => !(await cluster.readyNodes()).includes("control-plane-3") || undefined;

        await isTakenBack(() =>
            killed(cluster, ["delete-replaced control-plane-3-admit", 0], () =>
                waitFor("the Node to be deleted", 120, isGone),
            ),
        );
    });
});

/** Starts to replace control-plane-3, kills the engine, reverts the edit, and asserts that all three are members. */
async function isTakenBack(kill: () => Promise<void>): Promise<void> {
    await underTraffic(cluster.api, 5, async () => {
        cluster.configure({ replace: ["control-plane-3"] });
        await kill();
        cluster.configure({ replace: [] });
        await cluster.start().succeeds();
    });

    await isSettled(cluster);
    await controlPlanesAre(cluster, [1, 2, 3]);
}
