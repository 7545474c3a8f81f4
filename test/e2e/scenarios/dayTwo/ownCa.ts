import assert from "node:assert/strict";
import { companyCa } from "../../../support/companyCa";
import type { Settings } from "../../support/cluster";
import { localCluster } from "../../support/clusters";
import { statusOf, wrong } from "../../support/status";

const cluster = localCluster("e2e-own-ca", 230, {
    controlPlaneNodes: 1,
    workerNodes: 1,
    etcd: "external",
    etcdNodes: 1,
    keyAlgorithm: "RSA-2048",
    metricsServer: "none",
    networkPolicies: "none",
    encryptionKeyVersion: 1,
});

describe("a cluster with a company's intermediate CA and external etcd", function () {
    this.bail(true);
    const { certificate, key, root } = companyCa();
    const caOfWorker = (): Promise<string> => cluster.onMachine("worker-1", "cat /etc/kubernetes/pki/ca.crt");
    let snapshot: string;

    after(() => cluster.stop());

    it("trusts that CA, and not its root", async () => {
        await cluster.cli(["pulumi", "stack", "init"]).succeeds();
        await cluster
            .cli(["pulumi", "config", "set", "--secret", "--path", "pki.ca"], root + certificate + key)
            .succeeds();
        await cluster.start().succeeds();

        assert.equal(await caOfWorker(), certificate);
        assert.deepEqual(wrong(await statusOf(cluster)), []);
        await cluster.kubectl(["create", "secret", "generic", "kept", "--from-literal", "word=kept"]);
        snapshot = await cluster.backup();
    });

    it("reverts the phases sign and trust", async () => {
        for (const phase of ["trust", "sign", "trust"]) {
            await update({ pki: undefined, rotation: { version: 2, phase } });
        }
        await update({ rotation: undefined });

        assert.equal(await caOfWorker(), certificate);
        assert.deepEqual(wrong(await statusOf(cluster)), []);
    });

    it("restores a snapshot from before a finished rotation", async () => {
        await update({ rotation: { version: 2, phase: "trust" } });
        await update({ rotation: { version: 2, phase: "sign" } });
        await update({ rotation: { version: 2, phase: "finish" }, encryptionKeyVersion: 2 });
        await update({ restoreFrom: snapshot });

        assert.equal(
            await cluster.kubectl(["get", "secret", "kept", "--output", "jsonpath={.data.word}"]),
            btoa("kept"),
        );
        const configMaps = await cluster.kubectl(["get", "configmaps", "--all-namespaces", "--output", "json"]);
        assert.ok(!configMaps.includes(certificate.split("\n")[1] ?? ""), "a ConfigMap has the old CA again");
        assert.deepEqual(wrong(await statusOf(cluster)), []);
    });
});

async function update(settings: Settings): Promise<void> {
    cluster.edit(settings);
    await cluster.start().succeeds();
}
