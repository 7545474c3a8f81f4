import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { controlPlanesAre, workersAre } from "../../support/nodes";
import { type LossyChange, survivesLoss } from "../../support/kills";

interface LossOfNode extends Omit<LossyChange, "before"> {
    readonly title: string;
}

const losses: readonly LossOfNode[] = [
    {
        title: "the first control plane's replacement machine",
        change: { replace: ["control-plane-1"] },
        machine: "control-plane-1",
        moment: ["create-replacement control-plane-1-join", 4000],
        flags: ["--replace", "**::machines-control-plane-1"],
    },
    {
        title: "a new machine while all control planes are replaced",
        change: { replace: ["control-plane-1", "control-plane-2", "control-plane-3"] },
        machine: "control-plane-2",
        moment: ["create-replacement control-plane-2-join", 4000],
        flags: ["--replace", "**::machines-control-plane-2"],
    },
];

for (const { title, ...loss } of losses) {
    describe(`permanent loss, mid-update, of ${title}`, () => {
        survivesLoss(cluster, { ...loss, before: withWorkers(1) }, async () => {
            await controlPlanesAre(cluster, [1, 2, 3]);
            await workersAre(cluster, [1]);
        });
    });
}
