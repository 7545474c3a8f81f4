import assert from "node:assert/strict";
import { cluster } from "../../support/dayTwoCluster";
import { controlPlanesAre } from "../../support/nodes";
import { type LossyChange, survivesLoss } from "../../support/kills";

interface LossOfNode extends LossyChange {
    readonly title: string;
    readonly workers: readonly string[];
}

const losses: readonly LossOfNode[] = [
    {
        title: "the first control plane's replacement machine",
        change: { replace: ["control-plane-1"] },
        machine: "control-plane-1",
        moment: ["create-replacement control-plane-1-join", 4000],
        flags: ["--replace", "**::machines-control-plane-1"],
        workers: ["worker-1", "worker-2", "worker-3"],
    },
    {
        title: "a new machine while all control planes are replaced",
        change: { replace: ["control-plane-1", "control-plane-2", "control-plane-3"] },
        machine: "control-plane-2",
        moment: ["create-replacement control-plane-2-join", 4000],
        flags: ["--replace", "**::machines-control-plane-2"],
        workers: ["worker-1", "worker-2", "worker-3"],
    },
    {
        title: "a worker that is being removed",
        change: { withoutNodes: ["worker-2"] },
        machine: "worker-2",
        moment: ["delete worker-2-admit", 500],
        flags: [],
        workers: ["worker-1", "worker-3"],
    },
];

for (const { title, workers, ...loss } of losses) {
    describe(`permanent loss, mid-update, of ${title}`, () => {
        survivesLoss(cluster, { ...loss, before: { workerNodes: 3 } }, async () => {
            await controlPlanesAre(cluster, [1, 2, 3]);
            assert.deepEqual(
                (await cluster.readyNodes()).filter((name) => name.startsWith("worker-")),
                workers,
            );
        });
    });
}
