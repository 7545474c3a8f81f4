import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { S3Login } from "../../../../config/values/s3";
import { isSettled } from "../../support/change";
import { project } from "../../support/cluster";
import { lines, run, waitFor } from "../../support/command";
import { killedAt } from "../../support/interrupted";
import { Minio } from "../../support/minio";
import { cluster } from "../../support/oneNodeCluster";
import { dataOf, lose, write } from "../../support/restores";

const node = "control-plane-1";
const counter = ["get", "configmap", "counter", "--output", "jsonpath={.data.number}"];

describe("snapshots in S3", () => {
    // This computer, as the machines see it.
    const s3 = new Minio("172.31.215.1");
    let writer: S3Login;
    let reader: S3Login;

    before(async () => {
        await run("minio", ["--version"]);
        await cluster.ensure();
        cluster.configure({ etcdSnapshots: { to: "s3://backups/prod", endpoint: s3.endpoint, ca: await s3.create() } });
        writer = await s3.login("writer", "s3:PutObject");
        reader = await s3.login("reader", "s3:GetObject", "s3:ListBucket");
        await setSecret("etcdSnapshotsReadLogin", reader);
    });

    after(() => s3.remove());

    it("fail the update with a wrong login", async () => {
        await setSecret("etcdSnapshotsLogin", { ...writer, secretAccessKey: "wrong" });

        assert.match(await cluster.pulumi("up").fails(), /seen: .* HTTP 403 SignatureDoesNotMatch/);
    });

    it("are uploaded encrypted, with a write-only login", async () => {
        await setSecret("etcdSnapshotsLogin", writer);
        assert.match(JSON.stringify(await cluster.review()), /uploads its etcd snapshots to S3/);

        await cluster.start().succeeds();

        assert.match(await s3.mc("cat", (await stored("setup")) ?? ""), /^Salted__/);
        await isSettled(cluster);
    });

    it("are uploaded after an S3 outage, and `status` reports the failure until then", async () => {
        await s3.stop();
        await cluster.onMachine(node, "systemctl start pulumi-kubeadm-etcd-snapshot");
        await waitFor("a failure", 60, () => cluster.onMachine(node, "systemctl is-failed pulumi-kubeadm-etcd-upload"));
        assert.match((await cluster.status()).output, /the last upload of etcd's snapshots to S3 failed/);

        await s3.start();
        await cluster.onMachine(node, "systemctl start pulumi-kubeadm-etcd-upload");

        assert.ok(await stored("scheduled"));
        assert.doesNotMatch((await cluster.status()).output, /upload/);
    });

    it("pass a test restore with their data after all machines are lost", async () => {
        await cluster.kubectl(["create", "configmap", "counter", "--from-literal", "number=4711"]);
        await cluster.kubectl(["create", "secret", "generic", "word", "--from-literal", "word=abc"]);
        await cluster.backup();
        await write(cluster, "after");
        await lose(cluster, ...(await cluster.machines()));
        rmSync(join(cluster.folder, "backups"), { recursive: true });

        const found = await cli("backup", ["--prove", "kubectl", ...counter]);

        console.log(found);
        assert.match(found, /^test-restoring s3:\/\/backups\/prod\/etcd-\w+-manual-control-plane-1\.db\.gz\.enc\n/);
        assert.match(found, /\n {2}nodes: control-plane-1\n[^]*\n4711$/);
    });

    it("restore the cluster although the engine is killed, and continue to be uploaded", async () => {
        const { api } = cluster;
        const before = await stored("setup");
        rmSync(join(cluster.folder, "backups"), { recursive: true });
        cluster.configure({ restoreFrom: (await stored("manual"))?.replace("s3/", "s3://") });

        await killedAt(cluster, [`create ${cluster.stack}-snapshot`, 0]);
        await cluster.start().succeeds();

        assert.deepEqual(await dataOf(api), ["counter"]);
        assert.equal(await cluster.kubectl(counter), "4711");
        assert.equal(
            await cluster.kubectl(["get", "secret", "word", "--output", "jsonpath={.data.word}"]),
            btoa("abc"),
        );
        assert.notEqual(await stored("setup"), before);
        await isSettled(cluster);
    });

    it("leak no secret into any output or the state's plain text", async () => {
        const seen = [...cluster.outputs, await cli("pulumi", ["stack", "export"])].join();

        const secrets = [writer.secretAccessKey, reader.secretAccessKey, await key()];
        assert.deepEqual(
            secrets.filter((each) => seen.includes(each)),
            [],
        );
    });

    it("leave no uploader on the machine when turned off, and the stack keeps their key", async () => {
        const before = await key();
        cluster.configure({ etcdSnapshots: undefined, restoreFrom: undefined });

        await cluster.pulumi("up").succeeds();

        assert.equal(
            await cluster.onMachine(node, "find /etc /usr/local /var/lib/pulumi-kubeadm -name '*etcd-upload*'"),
            "",
        );
        assert.equal(await key(), before);
    });

    /** The newest snapshot that was taken for this reason. */
    async function stored(reason: string): Promise<string | undefined> {
        return lines(await s3.mc("find", "s3/backups"))
            .filter((name) => name.includes(`-${reason}-`))
            .at(-1);
    }
});

function cli(name: string, args: readonly string[], input = ""): Promise<string> {
    return cluster.cli([name, ...args], input).succeeds();
}

async function key(): Promise<string> {
    return (await cli("pulumi", ["stack", "output", "etcdSnapshotsKey", "--show-secrets"])).trim();
}

async function setSecret(name: string, login: S3Login): Promise<void> {
    await cli("pulumi", ["config", "set", "--secret", name], JSON.stringify(login));
    const file = readFileSync(join(project, `Pulumi.${cluster.stack}.yaml`), "utf8");
    const { config } = parse(file) as { config: Readonly<Record<string, unknown>> };
    cluster.configure({ [name]: config[`pulumi-kubeadm:${name}`] });
}
