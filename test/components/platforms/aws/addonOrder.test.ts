import assert from "node:assert/strict";
import { createPlatform } from "../../../../components/platforms/platforms";
import { makeCluster } from "../../../../components/kubeadmCluster/makeCluster";
import { awsOutputs, awsResults, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { mockPulumi, valueOf } from "../../../support/mockPulumi";
import { savedKeys } from "../../../support/savedKeys";

describe("the cloud controller", () => {
    it("is applied before the nodes of a new cluster, and after the nodes in an upgrade", async () => {
        const first = await update("1.36.4");
        const upgrade = await update("1.37.1", first.facts);

        assert.deepEqual([first.membersBefore, upgrade.membersBefore], [0, 4]);
    });
});

async function update(kubernetesVersion: string, facts?: unknown): Promise<{ facts: unknown; membersBefore: number }> {
    const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults() });
    const place = { platform: "aws", awsZones: zones, awsAllowedCidrs: ["203.0.113.7/32"] };
    const config = configOf({ ...place, awsAddons: ["cloud-controller"], kubernetesVersion });
    const made = await makeCluster({ config, last: { facts }, resources: savedKeys("dev"), createPlatform });
    const { dependsOn } = (await engine.resource("aws-cloud-controller-apply")).options;
    const membersBefore = dependsOn.filter((urn) => /-membership$|::worker-rollout$/.test(urn)).length;
    return { facts: await valueOf(made.facts), membersBefore };
}
