import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { adoptedNodes, AdoptionSite, beforeAdoption } from "../../support/adoptionSite";
import { containerSettings, encrypted } from "../../support/hostSettings";

const site = new AdoptionSite("e2e-adopt-own", 232, ["load-balancer", ...adoptedNodes]);
const { cluster } = site;

describe("a cluster whose state is lost", function () {
    this.bail(true).timeout(1_800_000);

    after(() => site.stop());

    it("1: was created with encrypted Secrets", async () => {
        const hosts = await site.create();
        cluster.overwrite({
            platform: "hosts",
            hosts,
            controlPlaneNodes: 3,
            workerNodes: 2,
            encryptionKeyVersion: 1,
            ...containerSettings,
        });
        await encrypted(cluster, site.key);

        await cluster.start().succeeds();

        await site.kubectl("create secret generic kept --from-literal word=unchanged");
    });

    it("2: had a worker replaced, and was restored", async () => {
        cluster.edit({ replace: ["worker-2"], restoreFrom: await cluster.backup() });

        await cluster.start().succeeds();

        const facts = (await cluster.output("facts")) as { generations: object; restore: { count: number } };
        assert.ok("worker-2" in facts.generations && facts.restore.count > 0);
    });

    it("3: is read by adopt, without its state, passphrase and configuration", async () => {
        await site.recordContainers();
        rmSync(cluster.folder, { recursive: true, force: true });
        cluster.overwrite({ ...beforeAdoption, hosts: cluster.configured()["hosts"] });
        await encrypted(cluster, site.key);

        await cluster.cli(["adopt"]).succeeds();

        assert.equal(cluster.configured()["adoption"], "observe");
        assert.doesNotMatch(JSON.stringify(cluster.configured()), /PRIVATE KEY/);
    });

    it("4: is observed without a restart", async () => {
        await cluster.start().succeeds();

        await site.hasSameContainers();
        await site.isHealthy("observe");
    });

    it("5: is managed again without a restart", async () => {
        cluster.edit({ adoption: "manage" });

        await cluster.start().succeeds();

        await site.hasSameContainers();
    });

    it("6: is healthy, has its Secret, and needs no further update", async () => {
        assert.equal(
            atob(await cluster.kubectl(["get", "secret", "kept", "--output", "jsonpath={.data.word}"])),
            "unchanged",
        );
        await site.isHealthy("manage");
        assert.deepEqual(await cluster.predictedSteps(), []);
    });
});
