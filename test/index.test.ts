import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { text as readAll } from "node:stream/consumers";
import * as pulumi from "@pulumi/pulumi";
import program from "../index";
import { clusterOutputs } from "./support/clusterOutputs";
import type { ClusterFacts } from "../components/changes/clusterFacts";
import { type MockPulumi, mockPulumi, valueOf } from "./support/mockPulumi";
import { savedKeys } from "./support/savedKeys";
import { snapshot, snapshotFile } from "./support/snapshot";

describe("the program", () => {
    const { stackTraceLimit } = Error;

    afterEach(() => {
        pulumi.runtime.setAllConfig({});
        Error.stackTraceLimit = stackTraceLimit;
    });

    it("disables stack traces, unless a custom limit is set", async () => {
        await stack({ controlPlaneNodes: "1" });

        const limits = [];
        for (const given of [10, 20]) {
            Error.stackTraceLimit = given;
            await program();
            limits.push(Error.stackTraceLimit);
        }

        assert.deepEqual(limits, [0, 20]);
    });

    describe("in a process of its own", () => {
        const text = `
            require("./index");
            console.log(Object.keys(require.cache).filter((file) => file.includes("@pulumi/aws")).length);
            process.on("uncaughtException", console.error);
            setInterval(console.error, 50);`;
        let loaded: string;
        let end: unknown[];

        before(async () => {
            const child = spawn(process.execPath, ["--import=tsx", "--eval", text], {
                cwd: join(__dirname, ".."),
                stdio: ["ignore", "pipe", "pipe"],
                timeout: 600_000,
            });
            child.stderr.once("data", () => child.stderr.destroy());
            [loaded, end] = await Promise.all([readAll(child.stdout), once(child, "exit")]);
        });

        it("exits when its stderr is closed, as when the engine is killed", () => {
            assert.deepEqual(end, [1, null]);
        });

        it("does not load the AWS provider on import", () => {
            assert.equal(loaded, "0\n");
        });
    });

    it("returns the outputs that users and other stacks need", async () => {
        await stack({ controlPlaneNodes: "1" });

        const outputs = await program();

        assert.deepEqual(Object.keys(outputs).sort(), [
            "access",
            "caCertHash",
            "caCertificate",
            "certificatesEnd",
            "controlPlaneEndpoint",
            "facts",
            "knownHosts",
            "kubeconfig",
            "loginKey",
            "nodes",
            "sshCommands",
        ]);
        assert.equal(await pulumi.isSecret(pulumi.output(outputs.kubeconfig)), true);
        assert.equal(await pulumi.isSecret(pulumi.output(outputs.loginKey)), true);
        assert.equal(await pulumi.isSecret(pulumi.output(outputs.access)), true);
    });

    it("keeps the login of the snapshots' bucket secret", async () => {
        await stack({
            controlPlaneNodes: "1",
            workerNodes: "0",
            etcdSnapshots: '{"to":"s3://backups/dev","region":"eu-west-1"}',
            etcdSnapshotsLogin: '{"accessKeyId":"id","secretAccessKey":"password"}',
        });

        const { etcdSnapshotsBucket: bucket, facts } = await program();
        await valueOf(facts);

        assert.ok(bucket !== undefined);
        assert.equal(await pulumi.isSecret(pulumi.output(bucket)), true);
    });

    it("starts a control plane that joins during a key rotation with the old key, which all others can read", async () => {
        await stack({ controlPlaneNodes: "1", workerNodes: "0", encryptionKeyVersion: "1" });
        const facts = await lastFacts();

        await stack({ controlPlaneNodes: "3", workerNodes: "0", encryptionKeyVersion: "2" }, { facts });
        const { admissions } = await lastFacts();

        assert.equal(admissions?.["control-plane-2"]?.keyVersion, 1);
    });

    it("accepts the facts output of its previous update", async () => {
        await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();

        await stack({ controlPlaneNodes: "1" }, { facts });

        await assert.doesNotReject(program());
    });

    it("records the day on which certificates were found due, and passes it to the renewal", async () => {
        await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();

        const certificatesEnd = { "control-plane-1": "2020-01-01" };
        const engine = await stack({ controlPlaneNodes: "1" }, { facts, certificatesEnd });
        const day = (await lastFacts()).renewals["control-plane-1"];

        const { inputs } = await engine.resource("control-plane-1-settle");
        assert.match(day ?? "", /^\d{4}-\d\d-\d\d$/);
        assert.ok(String(inputs.stdin).includes(`\nRENEWAL='${String(day)}'\n`));
    });

    it("keeps the issue date of the workers' certificates until they are due, and rolls out a new one", async () => {
        await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();
        const update = async (workerCertificatesIssued: string) => {
            const engine = await stack({ controlPlaneNodes: "1" }, { facts: { ...facts, workerCertificatesIssued } });
            const isKept = (await lastFacts()).workerCertificatesIssued === workerCertificatesIssued;
            return { isKept, revisions: (await engine.resource("worker-rollout")).inputs.stdin };
        };

        const recent = await update(new Date(Date.now() - 7 * 86_400_000).toISOString().slice(0, 10));
        const due = await update("2020-01-01");

        assert.deepEqual([recent.isKept, due.isKept], [true, false]);
        assert.notEqual(due.revisions, recent.revisions);
    });

    it("readmits nodes until an update completes, and not afterwards", async () => {
        const first = await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();
        const again = await stack({ controlPlaneNodes: "1" });
        await lastFacts();
        const after = await stack({ controlPlaneNodes: "1" }, { facts });
        await lastFacts();

        const [admitted, admittedAgain, left] = await Promise.all([first, again, after].map(admissionOfWorker));
        assert.equal(admitted, facts.admissions?.["worker-1"]?.since);
        assert.notEqual(admittedAgain, admitted);
        assert.equal(left, admitted);
    });

    it("rolls out existing workers after the control plane", async () => {
        await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();

        const engine = await stack({ controlPlaneNodes: "1" }, { facts });
        await program();

        const { options } = await engine.resource("worker-rollout");
        assert.ok(options.dependsOn.some((urn) => urn.endsWith("::control-plane-1-membership")));
    });

    it("replaces the machines listed in replace only once", async () => {
        const replace = '["worker-1", "load-balancer"]';
        await stack({ controlPlaneNodes: "1" });
        const before = await lastFacts();

        await stack({ controlPlaneNodes: "1", replace }, { facts: before });
        const after = await lastFacts();
        await stack({ controlPlaneNodes: "1", replace }, { facts: after });
        const again = await lastFacts();

        assert.deepEqual([before.generations, after.generations], [{}, { "worker-1": 1, "load-balancer": 1 }]);
        assert.deepEqual(again, after);
    });

    it("restores the snapshot in restoreFrom only once", async () => {
        const restoreFrom = snapshotFile(snapshot());
        await stack({ controlPlaneNodes: "1" });
        const before = await lastFacts();

        const restoring = await stack({ controlPlaneNodes: "1", restoreFrom }, { facts: before });
        const after = await lastFacts();
        const init = await initOf(restoring);
        rmSync(restoreFrom);
        const again = await stack({ controlPlaneNodes: "1", restoreFrom }, { facts: after });
        const sameFacts = await lastFacts();
        const sameInit = await initOf(again);
        await stack({ controlPlaneNodes: "1" }, { facts: after });
        const taken = await lastFacts();

        const { origin } = after.restore;
        assert.match(origin, /^1: \/.*etcd\.db, sha256 [0-9a-f]{12}$/);
        assert.deepEqual([init.triggers, sameInit.triggers], [[origin], [origin]]);
        assert.match(String(init.stdin), /^SNAPSHOT_CHECKSUM='[0-9a-f]{64}'$/m);
        assert.match(String(init.stdin), /^CLAIM='\d+-\w+'$/m);
        assert.doesNotMatch(String(sameInit.stdin), /SNAPSHOT_CHECKSUM/);
        assert.deepEqual(sameFacts, after);
        assert.deepEqual(taken.restore, { ...after.restore, from: "" });
    });

    it("refuses a missing snapshot before it registers anything", async () => {
        const engine = await stack({ controlPlaneNodes: "1", restoreFrom: "/nowhere/etcd.db" });

        await assert.rejects(
            program(),
            /^Error: this change has 1 problem:\n {2}restoreFrom: there is no file \/nowhere/,
        );
        assert.deepEqual(await engine.resources(), []);
    });

    it("keeps the addresses of a pool's machines when another pool is added", async () => {
        await stack({ controlPlaneNodes: "1", workerPools: '{"gpu":{"count":1}}' });
        const facts = await lastFacts();

        const engine = await stack({ workerPools: '{"big":{"count":1},"gpu":{"count":1}}' }, { facts });
        const { hosts } = await lastFacts();

        assert.deepEqual(hosts, { "gpu-1": 40, "big-1": 41 });
        assert.deepEqual((await engine.resource("machines-gpu-1")).inputs.triggers, ["172.30.0.40", ""]);
    });

    it("refuses an unsupported change before it registers anything", async () => {
        await stack({ controlPlaneNodes: "1" });
        const facts = await lastFacts();

        const engine = await stack({ controlPlaneNodes: "1", podSubnet: "10.128.0.0/16" }, { facts });

        await assert.rejects(program(), /^Error: this change has 1 problem:\n {2}podSubnet/);
        assert.deepEqual(await engine.resources(), []);
    });

    it("refuses an invalid configuration before it registers anything", async () => {
        const engine = await stack({ controlPlaneNodes: "2" });

        await assert.rejects(program(), /^Error: Pulumi\.stack\.yaml has 1 problem:\n {2}controlPlaneNodes: 2/);
        assert.deepEqual(await engine.resources(), []);
    });
});

async function initOf(engine: MockPulumi): Promise<Readonly<Record<string, unknown>>> {
    return (await engine.resource("stack-init")).inputs;
}

/** The time of the update that admitted worker-1. */
async function admissionOfWorker(engine: MockPulumi): Promise<string | undefined> {
    const { inputs } = await engine.resource("worker-1-admit");
    return /^ADMISSION='(.*)'$/m.exec(String(inputs.stdin))?.[1];
}

/** Runs the program and returns its facts output, which resolves once all nodes have joined. */
async function lastFacts(): Promise<ClusterFacts> {
    return (await valueOf((await program()).facts)) as ClusterFacts;
}

/** Mocks a stack with this configuration and these outputs from its last update. */
async function stack(config: Record<string, string>, outputs: Record<string, unknown> = {}): Promise<MockPulumi> {
    const engine = await mockPulumi({
        outputs: clusterOutputs,
        results: ({ token, inputs }) => {
            if (token === "pulumi:pulumi:readStackResourceOutputs") {
                return { outputs: savedKeys("stack") };
            }
            assert.equal(token, "pulumi:pulumi:readStackOutputs");
            assert.deepEqual(inputs, { name: "organization/project/stack" });
            return { outputs };
        },
    });
    const prefixed = Object.entries(config).map(([key, value]): [string, string] => [`project:${key}`, value]);
    pulumi.runtime.setAllConfig(Object.fromEntries(prefixed), ["project:etcdSnapshotsLogin"]);
    return engine;
}
