import assert from "node:assert/strict";
import { createPlatform } from "../../../../components/platforms/platforms";
import type { MachineRecords, Platform } from "../../../../components/platforms/platform";
import { nodeName } from "../../../../components/platforms/aws/machines";
import { isDnsLabel } from "../../../../base/names";
import { neverRestored } from "../../../../components/changes/restores";
import { awsOutputs, awsResults, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { type MockPulumi, mockPulumi, valueOf } from "../../../support/mockPulumi";

describe("a replacement machine on platform aws", () => {
    it("is created, with its stashes and load balancer targets, before the old one is deleted", async () => {
        const { engine } = await make({ etcd: "stacked" });

        assert.deepEqual(await goingFirst(engine), localAddresses("bastion"));
    });

    it("is created after the old one is deleted for external etcd, whose members keep their addresses", async () => {
        const { engine } = await make({ etcd: "external" });

        assert.deepEqual(await goingFirst(engine), [
            ...localAddresses("bastion"),
            ...["etcd-1", "etcd-2", "etcd-3"].flatMap(localAddresses),
        ]);
    });

    it("is created after the old one is deleted in a restore, so that the old cluster cannot respond", async () => {
        const { engine, platform } = await make({ etcd: "stacked" }, { isRestored: true });

        assert.deepEqual(await goingFirst(engine), [
            "machines-api-control-plane-1",
            "machines-api-public-control-plane-1",
            ...["bastion", "control-plane-1", "worker-1"].flatMap(localAddresses),
        ]);
        assert.deepEqual(
            platform.machines.map(({ surges }) => surges),
            [false, false],
        );
    });

    it("gets a new node name, but keeps the name of an external etcd member", async () => {
        const { platform } = await make({ etcd: "external" });
        const names = platform.machines.map(async (machine) => [
            machine.name,
            machine.nodeName === undefined ? undefined : await valueOf(machine.nodeName),
        ]);

        assert.deepEqual(await Promise.all(names), [
            ["etcd-1", undefined],
            ["etcd-2", undefined],
            ["etcd-3", undefined],
            ["control-plane-1", "control-plane-1-i-1-id"],
            ["worker-1", "worker-1-i-1-id"],
        ]);
    });

    it("has a node name that combines its machine name and instance ID suffix, and is a DNS label", () => {
        const longestPool = "a".repeat(50);

        assert.equal(nodeName("control-plane-1", "i-0123456789abcdef0"), "control-plane-1-icdef0");
        assert.equal(isDnsLabel(nodeName(`${longestPool}-99999`, "i-0123456789abcdef0")), true);
    });
});

async function make(
    given: Record<string, unknown>,
    records: Partial<MachineRecords> = {},
): Promise<{ engine: MockPulumi; platform: Platform }> {
    const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults() });
    const config = configOf({
        platform: "aws",
        awsZones: zones,
        awsAllowedCidrs: ["203.0.113.7/32"],
        awsPublicEndpoint: true,
        controlPlaneNodes: 1,
        workerNodes: 1,
        ...given,
    });
    const none = { hosts: {}, generations: {}, restore: neverRestored };
    const platform = await createPlatform(config, { ...none, ...records }, newData());
    return { engine, platform };
}

/** The resources that are deleted before their replacement is created. */
async function goingFirst(engine: MockPulumi): Promise<string[]> {
    const resources = await engine.resources();
    const machines = resources.filter(({ name }) => name.startsWith("machines-"));
    return machines
        .filter(({ type, options }) => options.deleteBeforeReplace && type !== "aws:ec2/eipAssociation:EipAssociation")
        .map(({ name }) => name);
}

/** An instance and its stashed image and user data. */
function localAddresses(name: string): string[] {
    return [`machines-${name}`, `machines-${name}-image`, `machines-${name}-user-data`];
}
