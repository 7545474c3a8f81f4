import assert from "node:assert/strict";
import { change, isSettled } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { pause } from "../../support/command";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { hardeningHolds, keysInEtcd } from "../../support/hardening";
import { killedAt } from "../../support/interrupted";
import { lose, restore } from "../../support/restores";
import { isHealthyWith } from "../../support/status";

const secrets = "/api/v1/namespaces/default/secrets";

// Encryption cannot be turned off again, so this scenario comes last.
describe("a running cluster that is hardened", () => {
    let snapshot: string;

    before(async () => {
        await cluster.ensure(withWorkers(1));
        for (let number = 0; number < 250; number += 1) {
            await write(`old-${number}`, "old", number === 0);
        }
    });

    it("applies all hardening in one update, while Secrets stay readable across API servers", async () => {
        assert.deepEqual(await keysInEtcd(cluster), ["plain"]);

        await whileSecretsAreRead(() =>
            change(
                cluster,
                { hardened: true },
                { machines: [...controlPlanes, "worker-1"], clusterSteps: ["secrets"] },
            ),
        );

        await hardeningHolds(cluster);
        await isHealthyWith(cluster, controlPlanes);
        snapshot = await cluster.backup();
    });

    it("rotates the encryption key in one update, without a restart", async () => {
        const processes = () =>
            Promise.all(controlPlanes.map((machine) => cluster.onMachine(machine, "pidof kube-apiserver")));
        const before = await processes();

        await whileSecretsAreRead(() =>
            change(cluster, { encryptionKeyVersion: 2 }, { machines: controlPlanes, clusterSteps: ["secrets"] }),
        );

        assert.deepEqual(await keysInEtcd(cluster), ["key2"]);
        assert.deepEqual(await processes(), before);
    });

    it("refuses to revert an interrupted key rotation", async () => {
        cluster.configure({ encryptionKeyVersion: 3 });
        await killedAt(cluster, ["create-replacement control-plane-1-encrypt", 500]);
        cluster.configure({ encryptionKeyVersion: 2 });

        assert.match(await cluster.start().fails(), /set encryptionKeyVersion to 3/);
    });

    it("completes that rotation while replacing a lost control plane", async () => {
        await lose(cluster, "control-plane-3");
        cluster.configure({ encryptionKeyVersion: 3, replace: ["control-plane-3"] });

        await whileSecretsAreRead(() => cluster.start().succeeds());

        assert.deepEqual(await keysInEtcd(cluster), ["key3"]);
        await isSettled(cluster);
    });

    it("is restored from a snapshot with an earlier key", async () => {
        await restore(cluster, snapshot);

        assert.deepEqual(await keysInEtcd(cluster), ["key3"]);
        assert.match(await cluster.api.get(`${secrets}/old-0`), /"word":"b2xk"/);
        await isSettled(cluster);
    });
});

function write(name: string, word: string, immutable = false): Promise<string> {
    return cluster.api.apply(`${secrets}/${name}`, {
        apiVersion: "v1",
        kind: "Secret",
        metadata: { name },
        stringData: { word },
        immutable,
    });
}

/** Each apply reads the previous write, which the load balancer may have sent to a different API server. */
async function whileSecretsAreRead(work: () => Promise<unknown>): Promise<void> {
    const answers: string[] = [];
    const done = work().then(() => true);
    while (!(await Promise.race([done, pause(200).then(() => false)]))) {
        answers.push(await write("moving", String(answers.length)).then(() => "written", String));
    }
    const written = answers.filter((answer) => answer === "written").length;
    console.log(`      ${written} of ${answers.length} writes of a Secret`);
    assert.deepEqual(
        answers.filter((answer) => /encrypt|decrypt|transform|prefix|decod/i.test(answer)),
        [],
    );
    assert.ok(written > 0.9 * answers.length, [...new Set(answers)].join("\n"));
}
