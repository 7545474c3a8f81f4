import assert from "node:assert/strict";
import { userData } from "../../../../components/platforms/aws/userData";
import { isSettled } from "../../support/change";
import { newCluster } from "../../support/clusters";
import { ExistingMachines } from "../../support/existingMachines";
import { encrypted, isClear } from "../../support/hostSettings";
import { virtualHost } from "../../support/virtual/host";
import { slowSeconds } from "../../support/virtual/machine";
import { runProbe } from "../../support/virtual/probe";

const from = "1.36.4";
const to = "1.37.1";
const node = "control-plane-1";
const machines = new ExistingMachines("existing-virtual-e2e", "172.31.212");
/** An emulated API server may keep a leader waiting for longer than its lease. */
const patient = {
    "leader-elect-lease-duration": "60s",
    "leader-elect-renew-deadline": "50s",
    "leader-elect-retry-period": "10s",
};
const cluster = newCluster("e2e-virtual", {
    platform: "hosts",
    kubernetesVersion: from,
    controlPlaneNodes: 1,
    workerNodes: 0,
    mirror: "file:///opt/mirror",
    metricsServer: "none",
    controllerManagerExtraArgs: patient,
    schedulerExtraArgs: patient,
});

describe("a virtual machine with Debian 13", function () {
    this.timeout(3 * slowSeconds * 1000);
    const { machine, host } = virtualHost(machines, node, "172.31.212.11", userData);

    before(async () => {
        await machines.start();
        const hosts = { "load-balancer": await machines.make(5), [node]: host };
        cluster.configure({ hosts, hostsKey: await encrypted(cluster, machines.key) });
        await machine.create();
    });

    after(async () => {
        await machine.delete();
        await cluster.stop();
        await machines.stop();
    });

    it("becomes a cluster whose pods work, with cgroup v2 and AppArmor", async () => {
        await cluster.start().succeeds();

        assert.equal(await machine.run("stat --file-system --format %T /sys/fs/cgroup"), "cgroup2fs\n");
        assert.equal(await runProbe(cluster, node), "cri-containerd.apparmor.d (enforce)");
        await isSettled(cluster);
    });

    it("works after a reboot", async () => {
        await machine.powerOff();
        await machine.powerOn();

        await runProbe(cluster, node);
    });

    it("takes a flag of the API server", async () => {
        cluster.configure({ apiServerExtraArgs: { "max-requests-inflight": "500" } });

        await cluster.start().succeeds();

        assert.match(await machine.run("pgrep --list-full kube-apiserver"), /--max-requests-inflight=500/);
    });

    it(`is upgraded to ${to}`, async () => {
        cluster.configure({ kubernetesVersion: to });

        await cluster.start().succeeds();

        const version = ["get", "node", node, "--output", "jsonpath={.status.nodeInfo.kubeletVersion}"];
        assert.equal(await cluster.kubectl(version), `v${to}`);
        await runProbe(cluster, node);
    });

    it("is cleared by npm stop", async () => {
        await cluster.stop();

        await isClear({ on: (_, script) => machine.run(script) }, 0);
    });
});
