import assert from "node:assert/strict";
import { neverRestored } from "../../../components/changes/restores";
import { hasClaims } from "../../../components/changes/savedState";
import { Cluster } from "../../../components/cluster/cluster";
import type { ClusterArgs } from "../../../components/cluster/clusterArgs";
import { createPlatform } from "../../../components/platforms/platforms";
import { adoptable, adoptedMachines as adopted } from "../../support/adoptedCluster";
import { clusterOutputs } from "../../support/clusterOutputs";
import { configOf } from "../../support/configOf";
import { firstUpdate, newData } from "../../support/firstUpdate";
import { mockPulumi } from "../../support/mockPulumi";

describe("an adopted cluster", () => {
    it("claims no machine, and runs no node step except a snapshot, while it is observed", async () => {
        const { engine, state } = await adopt("observe", {});

        const steps = (await engine.resources()).filter(({ type }) => type.startsWith("command:"));
        assert.deepEqual(
            steps.map(({ name }) => name),
            ["control-plane-1-first-snapshot", "dev-kubectl"],
        );
        assert.equal(hasClaims(state, ""), false);
    });

    it("is claimed and converted, but not initialized, when it becomes managed", async () => {
        const { engine, state } = await adopt("manage", { wasObserved: true, knownNodes: adopted.slice(1) });

        assert.deepEqual([hasClaims(state, ""), hasClaims(state, "other-")], [true, false]);
        assert.match(String((await engine.resource("dev-init")).inputs.stdin), /annotating the adopted Nodes/);
        assert.match(String((await engine.resource("control-plane-1-settle")).inputs.stdin), /^convert_node\(\)/m);
    });
});

async function adopt(adoption: string, args: Partial<ClusterArgs>) {
    const engine = await mockPulumi({ outputs: clusterOutputs });
    const config = configOf({ ...adoptable, adoption });
    const data = newData();
    const platform = await createPlatform(
        config,
        { generations: {}, restore: neverRestored, hosts: {}, adopted },
        data,
    );
    new Cluster("dev", { ...firstUpdate, config, platform, data, isAdopted: true, ...args });
    return { engine, state: Object.fromEntries((await engine.resources()).map(({ urn }) => [urn, {}])) };
}
