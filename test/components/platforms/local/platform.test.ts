import assert from "node:assert/strict";
import { endpointForNodes } from "../../../../components/platforms/platforms";
import { createLocalPlatform } from "../../../../components/platforms/local/platform";
import { neverRestored } from "../../../../components/changes/restores";
import { clusterOutputs } from "../../../support/clusterOutputs";
import { configOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { type MockPulumi, mockPulumi } from "../../../support/mockPulumi";

describe("a local machine", () => {
    it("shows its address in a preview, and is replaced when the address changes", async () => {
        const engine = await machines({});

        assert.deepEqual(await described(engine, "control-plane-1"), { address: "172.30.0.11", publish: "" });
        assert.deepEqual(await triggersOf(engine, "worker-1"), ["172.30.0.101", ""]);
        assert.deepEqual(await triggersOf(engine, "load-balancer"), ["172.30.0.5", "127.0.0.1:16443:6443"]);
    });

    it("is replaced when its generation changes, without affecting other machines", async () => {
        const engine = await machines({}, { generations: { "control-plane-1": 2, "worker-1": 2 } });

        assert.deepEqual(await described(engine, "control-plane-1"), {
            address: "172.30.0.11",
            publish: "",
            generation: 2,
        });
        assert.deepEqual(await triggersOf(engine, "worker-1"), ["172.30.0.101", "", "generation 2"]);
        assert.deepEqual(await triggersOf(engine, "worker-2"), ["172.30.0.102", ""]);
    });

    it("is replaced on a restore, even if it is the load balancer", async () => {
        const engine = await machines({}, { restore: { origin: "1: a.db, sha256 abc" } });

        assert.deepEqual(await described(engine, "control-plane-1"), {
            address: "172.30.0.11",
            publish: "",
            restore: "1: a.db, sha256 abc",
        });
        assert.deepEqual(await triggersOf(engine, "worker-1"), ["172.30.0.101", "", "restore 1: a.db, sha256 abc"]);
        assert.deepEqual((await triggersOf(engine, "load-balancer")).at(-1), "restore 1: a.db, sha256 abc");
    });

    it("is created after the cluster data resource", async () => {
        const engine = await machines({});

        const { urn } = await engine.resource("stack-data");
        const made = (await engine.resources()).filter(
            ({ name, type }) => /^machines-.*-\d$|balancer$/.test(name) && type === "command:local:Command",
        );
        assert.equal(made.length, 6);
        assert.ok(made.every(({ options }) => options.dependsOn.includes(urn)));
    });

    it("has the size of its pool, and is replaced when the size changes", async () => {
        const engine = await machines({ workerPools: { big: { count: 1, cpus: 4, memory: "8Gi" } } });

        assert.deepEqual(await triggersOf(engine, "big-1"), ["172.30.0.40", "", "cpus 4", "memoryMebibytes 8192"]);
    });

    it("keeps the host key of a worker that has one in the state, and never updates its container", async () => {
        const engine = await machines({}, { existingResources: new Set(["machines-worker-2-host-key"]) });

        const keys = (await engine.resources()).filter(({ name }) => /worker-\d-host-key/.test(name));
        const { options } = await engine.resource("machines-worker-2");
        assert.deepEqual(
            keys.map(({ name }) => name),
            ["machines-worker-2-host-key"],
        );
        assert.deepEqual(options.ignoreChanges, ["create", "update", "delete", "stdin"]);
    });

    it("that is the load balancer is also replaced when its generation changes", async () => {
        const engine = await machines({}, { generations: { "load-balancer": 2 } });

        assert.deepEqual(await triggersOf(engine, "load-balancer"), [
            "172.30.0.5",
            "127.0.0.1:16443:6443",
            "generation 2",
        ]);
    });

    it("keeps its assigned address", async () => {
        const engine = await machines({ workerPools: { gpu: { count: 1 } } }, { hosts: { "gpu-1": 55 } });

        assert.deepEqual(await triggersOf(engine, "gpu-1"), ["172.30.0.55", ""]);
    });

    it("has a role and a pool", async () => {
        await mockPulumi({ outputs: clusterOutputs });
        const config = configOf({ workerPools: { gpu: { count: 1 } } });
        const records = { hosts: { "gpu-1": 40 }, generations: {}, restore: neverRestored };
        const platform = createLocalPlatform(config, endpointForNodes(config), records, newData());

        assert.deepEqual(
            [...platform.loadBalancers, ...platform.machines].map(({ name, role, pool }) => [name, role, pool]),
            [
                ["load-balancer", "load-balancer", "load-balancer"],
                ["control-plane-1", "control-plane", "control-plane"],
                ["control-plane-2", "control-plane", "control-plane"],
                ["control-plane-3", "control-plane", "control-plane"],
                ["worker-1", "worker", "worker"],
                ["worker-2", "worker", "worker"],
                ["gpu-1", "worker", "gpu"],
            ],
        );
    });
});

async function machines(
    settings: Record<string, unknown>,
    records: Partial<Parameters<typeof createLocalPlatform>[2]> = {},
): Promise<MockPulumi> {
    const engine = await mockPulumi({ outputs: clusterOutputs });
    const given = { hosts: { "big-1": 40 }, generations: {}, restore: neverRestored, ...records };
    const config = configOf(settings);
    createLocalPlatform(config, endpointForNodes(config), given, newData());
    return engine;
}

/** The machine's properties as shown in a preview. */
async function described(engine: MockPulumi, name: string): Promise<unknown> {
    const all = await engine.resources();
    return all.find((each) => each.type.endsWith(":LocalMachine") && each.name === `machines-${name}`)?.inputs;
}

async function triggersOf(engine: MockPulumi, name: string): Promise<readonly unknown[]> {
    const { triggers } = await containerOf(engine, name);
    return triggers as unknown[];
}

/** The inputs of the step that creates a machine. */
async function containerOf(engine: MockPulumi, name: string): Promise<Readonly<Record<string, unknown>>> {
    const all = await engine.resources();
    return all.find((each) => each.type.endsWith(":Command") && each.name === `machines-${name}`)?.inputs ?? {};
}
