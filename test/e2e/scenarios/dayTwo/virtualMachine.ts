import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { userData } from "../../../../components/platforms/aws/userData";
import { isSettled } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { newCluster } from "../../support/clusters";
import { ExistingMachines } from "../../support/existingMachines";
import { encrypted, isClear } from "../../support/hostSettings";
import { virtualHost } from "../../support/virtual/host";
import { slowSeconds } from "../../support/virtual/machine";
import { runProbe } from "../../support/virtual/probe";
import { lightControlPlane } from "../../support/virtual/settings";

const from = "1.36.4";
const to = defaultKubernetes;
const node = "control-plane-1";
const machines = new ExistingMachines("existing-virtual-e2e", "172.31.212");
const cluster = newCluster("e2e-virtual", {
    platform: "hosts",
    kubernetesVersion: from,
    controlPlaneNodes: 1,
    workerNodes: 0,
    mirror: "file:///opt/mirror",
    ...lightControlPlane,
});

describe("a control plane on a virtual machine with Debian 13", function () {
    this.timeout(3 * slowSeconds * 1000);
    // Each test depends on the previous one.
    this.bail(true);
    const { machine, host } = virtualHost(machines, node, "172.31.212.11", userData);

    before(async () => {
        await machines.start();
        const hosts = { "load-balancer": await machines.make(5), [node]: host };
        cluster.configure({ hosts, hostsKey: await encrypted(cluster, machines.key) });
        await machine.create();
        await machine.run("cloud-init status --wait || test $? = 2");
    });

    after(async () => {
        await machine.delete();
        await cluster.stop();
        await machines.stop();
    });

    it("becomes a cluster whose pods work, with cgroup v2 and AppArmor", async () => {
        await update({});

        assert.equal(await machine.run("stat --file-system --format %T /sys/fs/cgroup"), "cgroup2fs\n");
        assert.equal(await runProbe(cluster, node), "cri-containerd.apparmor.d (enforce)");
        await isSettled(cluster);
    });

    it("works after a reboot", async () => {
        await machine.powerOff();
        await machine.powerOn();

        await runProbe(cluster, node);
    });

    it("applies a changed API server flag", async () => {
        await update({ apiServerExtraArgs: { "max-requests-inflight": "500" } });

        assert.match(await machine.run("pgrep --list-full kube-apiserver"), /--max-requests-inflight=500/);
    });

    it(`is upgraded to ${to}`, async () => {
        await update({ kubernetesVersion: to });

        const version = ["get", "node", node, "--output", "jsonpath={.status.nodeInfo.kubeletVersion}"];
        assert.equal(await cluster.kubectl(version), `v${to}`);
        assert.match(await cluster.kubectl(["get", "--raw", "/version"]), new RegExp(`"v${to}"`));
        await runProbe(cluster, node);
        await isSettled(cluster);
    });

    it("is wiped by npm stop", async () => {
        await cluster.stop();

        await isClear({ on: (_, script) => machine.run(script) }, 0);
    });

    /** Retries after a timeout: steps on the load balancer use the real clock, with limits sized for real machines. */
    async function update(settings: Settings, triesLeft = 2): Promise<void> {
        cluster.configure(settings);
        await machine.setClock();
        const { code, output } = await cluster.start().finished;
        if (code !== 0) {
            const wait = /waited \d+ s for [^;]*/.exec(output);
            assert.ok(wait !== null && triesLeft > 0, output);
            console.log(`      once more, since a step ${wait[0]}`);
            await update({}, triesLeft - 1);
        }
    }
});
