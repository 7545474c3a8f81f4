import { isSettled, underTraffic } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { joinsAfterTokenExpiry } from "../../support/expiredToken";
import { killed, killedAt, type Moment } from "../../support/interrupted";
import { survivesKills, type KilledChange } from "../../support/kills";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { controlPlanesAre, workersAre } from "../../support/nodes";

interface ChangeOfNodes extends Omit<KilledChange, "before"> {
    readonly title: string;
}

const changes: readonly ChangeOfNodes[] = [
    {
        title: "replacing the first control plane",
        change: { replace: ["control-plane-1"] },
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
        title: "replacing all control planes",
        change: { replace: controlPlanes },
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

for (const { title, ...change } of changes) {
    describe(`${title}, when the engine is killed`, () => {
        survivesKills(cluster, { before: withWorkers(1), ...change }, async () => {
            await controlPlanesAre(cluster, [1, 2, 3]);
            await workersAre(cluster, [1]);
        });
    });
}

describe("a control plane replacement that is reverted midway", () => {
    before(() => cluster.ensure(withWorkers(1)));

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

describe("a control plane replacement that resumes after its bootstrap token has expired", () => {
    before(() => cluster.ensure(withWorkers(1)));

    it("admits the control plane again", async () => {
        cluster.configure({ replace: ["control-plane-2"] });

        await joinsAfterTokenExpiry(cluster, "control-plane-2", "create-replacement");
    });
});

/** Starts to replace control-plane-3, kills the engine, reverts the edit, and asserts that all three are members. */
async function isTakenBack(kill: () => Promise<void>): Promise<void> {
    await underTraffic(cluster.api, 5, async () => {
        cluster.configure({ replace: ["control-plane-3"] });
        await kill();
        cluster.configure({ replace: undefined });
        await cluster.start().succeeds();
    });

    await isSettled(cluster);
    await controlPlanesAre(cluster, [1, 2, 3]);
}
