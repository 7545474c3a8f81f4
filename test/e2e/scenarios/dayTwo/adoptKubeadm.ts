import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { software } from "../../../../base/software";
import { newCa } from "../../../support/newCa";
import { adoptedNodes, AdoptionSite, beforeAdoption } from "../../support/adoptionSite";
import { project, type Settings } from "../../support/cluster";
import { controlPlanes } from "../../support/clusters";
import { lines, waitFor } from "../../support/command";
import { appWithVolume, createPlainCluster, plainNames } from "../../support/plainKubeadm";
import { snapshots } from "../../support/restores";
import { startAgent } from "../../support/sshAgent";

const from = "1.36.4";
const machines = ["admin", ...adoptedNodes];
const site = new AdoptionSite("e2e-adopt-kubeadm", 233, [...machines, "worker-3"]);
const { cluster } = site;
const nodeNames = Object.values(plainNames);

describe("a plain kubeadm cluster", function () {
    this.bail(true).timeout(1_800_000);

    after(() => site.stop());

    it("1: is created by kubeadm init and join, and runs an app with data", async () => {
        cluster.overwrite({ ...beforeAdoption, hosts: await site.create(machines), hostsAgent: true });

        await createPlainCluster(site, from);

        await site.kubectl("apply --filename -", appWithVolume(plainNames["worker-1"]));
        await site.recordContainers();
        await cluster.onMachine("worker-1", "echo 42 >/var/shop/orders");
        await hasData();
    });

    describe("with an SSH agent", () => {
        let stopAgent: (() => void) | undefined;

        before(async () => {
            stopAgent = await startAgent(site.key);
        });

        after(() => stopAgent?.());

        it("2: is only read by adopt", async () => {
            const before = await files();

            await cluster.cli(["adopt"]).succeeds();

            assert.equal(cluster.configured()["adoption"], "observe");
            assert.doesNotMatch(JSON.stringify(cluster.configured()), /PRIVATE KEY/);
            assert.deepEqual(await files(), before);
        });

        it("3: is not written to with a wrong CA", async () => {
            const [before, settings, { certPem, keyPem }] = [await files(), cluster.configured(), newCa()];
            try {
                await cluster
                    .cli(["pulumi", "config", "set", "--secret", "--path", "pki.ca"], certPem + keyPem)
                    .succeeds();

                assert.match(
                    await cluster.start().fails(),
                    /adoption: control-plane-1: \/etc\/kubernetes\/pki\/ca\.crt does not match pki\.ca/,
                );
            } finally {
                cluster.overwrite(settings);
            }
            assert.deepEqual(await files(), before);
        });

        it("4: is observed without a restart, and supports status and backup", async () => {
            await cluster.start().succeeds();

            const taken = controlPlanes.map((name) => cluster.onMachine(name, `ls ${snapshots} || true`));
            assert.match((await Promise.all(taken)).join(), /before-adoption/);
            await site.isHealthy("observe");
            assert.deepEqual(await cluster.readyNodes(), nodeNames);
            assert.ok(existsSync(resolve(project, await cluster.backup())));
            for (const command of ["repair", "reboot"]) {
                assert.match((await cluster.cli([command]).finished).output, /is refused, .* set to "observe"/);
            }
            await site.hasSameContainers();
        });

        it("5: is managed", async () => {
            cluster.edit({ adoption: "manage" });

            await cluster.start().succeeds();

            await site.isHealthy("manage");
            await hasData();
        });

        it("6: is upgraded", async () => {
            cluster.edit({ kubernetesVersion: software.kubernetes });

            await cluster.start().succeeds();

            const versions = await site.kubectl(
                "get nodes --output 'jsonpath={.items[*].status.nodeInfo.kubeletVersion}'",
            );
            assert.deepEqual(
                versions.split(" "),
                nodeNames.map(() => `v${software.kubernetes}`),
            );
        });

        it("7: gets a new worker, and still has its data", async () => {
            const hosts = cluster.configured()["hosts"] as Settings;
            cluster.edit({
                workerNodes: 3,
                hosts: { ...hosts, "worker-3": hosts["worker-3"] ?? (await site.make("worker-3")) },
            });

            await cluster.start().succeeds();

            await site.kubectl("wait node/worker-3 --for condition=Ready --timeout 300s");
            assert.deepEqual(await cluster.readyNodes(), [...nodeNames, "worker-3"]);
            await site.isHealthy("manage");
            await hasData();
        });

        it("8: keeps running after destroy --keep-cluster", async () => {
            await site.recordContainers();

            await cluster.cli(["destroy", "--keep-cluster", "--yes"]).succeeds();

            assert.equal(existsSync(cluster.folder), false);
            await site.hasSameContainers();
            await hasData();
        });
    });
});

async function hasData(): Promise<void> {
    const orders = await waitFor("the app", 180, () =>
        site.kubectl("exec deployment/shop -- busybox cat /data/orders"),
    );
    assert.equal(orders, "42\n");
}

/** The files in the folders that the program writes to, with the times of their last change. */
async function files(): Promise<string[]> {
    const folders = "/etc /usr/local /usr/lib/systemd/system /opt/cni /var/{lib,log}/pulumi-kubeadm";
    const lists = machines.map((name) =>
        cluster.onMachine(name, `find ${folders} ! -type d -printf '${name} %p %C@\\n' | sort`),
    );
    return (await Promise.all(lists)).flatMap(lines);
}
