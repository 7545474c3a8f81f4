import { neverRestored } from "../../components/changes/restores";
import { Cluster } from "../../components/cluster/cluster";
import type { ClusterArgs } from "../../components/cluster/clusterArgs";
import { createPlatform, platforms } from "../../components/platforms/platforms";
import { numberedNodes } from "../../config/pools";
import { clusterOutputs } from "./clusterOutputs";
import { configOf } from "./configOf";
import { firstUpdate, newData } from "./firstUpdate";
import { type MockPulumi, mockPulumi, type MockPulumiArgs } from "./mockPulumi";

/** The cluster `dev` under mocks: by default, one control plane and one worker in their first update. */
export async function mockCluster(
    given: Record<string, unknown>,
    args: Partial<ClusterArgs> = {},
    outputs: MockPulumiArgs["outputs"] = clusterOutputs,
): Promise<MockPulumi> {
    const engine = await mockPulumi({ outputs });
    const config = configOf({ controlPlaneNodes: 1, workerNodes: 1, ...given });
    const data = newData();
    const hosts = platforms[config.platform].assignHosts(numberedNodes(config), {});
    const platform = await createPlatform(config, { generations: {}, restore: neverRestored, hosts }, data);
    new Cluster("dev", { ...firstUpdate, config, platform, data, ...args });
    return engine;
}

/** Names of the steps on machines that a step waits for. */
export async function stepsBefore(engine: MockPulumi, step: string): Promise<string[]> {
    const { options } = await engine.resource(step);
    return options.dependsOn
        .filter((urn) => /command:remote:Command|:Node\$command:local:Command/.test(urn))
        .map((urn) => urn.slice(urn.lastIndexOf("::") + 2))
        .sort();
}
