import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { isSettled } from "../../support/change";
import { waitFor } from "../../support/command";
import { HostsCluster } from "../../support/hostsCluster";

const nodes = ["control-plane-1", "worker-1"];
const names = ["load-balancer", ...nodes];
const hosts = new HostsCluster("e2e-slow-boot", 187, names);
const { cluster } = hosts;
const worker = { host: "172.31.187.13", address: "172.31.187.113" };

describe("machines that boot slowly", () => {
    before(async () => {
        await hosts.start({ controlPlaneNodes: 1, workerNodes: 1, metricsServer: "none" });
        hosts.edit("worker-1", worker);
        await onAll("systemctl stop ssh && usermod --login not-yet admin");
    });

    after(() => hosts.stop());

    it("join in the first update, although sshd, the user and a private address appear minutes late", async () => {
        const update = cluster.start();

        const [output] = await Promise.all([
            update.succeeds(),
            waitFor("the first connection", 600, () => update.events.began("machines-id") || undefined).then(boot),
        ]);

        assert.match(output, /control-plane-1: waiting up to 300 s for sshd to answer; .*Connection refused/);
        assert.match(output, /control-plane-1: waiting up to 300 s for its host key, user .*Permission denied/);
        assert.match(output, /worker-1: waiting for a network interface with the address 172\.31\.187\.113/);
        assert.deepEqual(await cluster.readyNodes(), nodes);
    });

    it("need no second update", () => isSettled(cluster));
});

async function boot(): Promise<void> {
    await setTimeout(125_000);
    await onAll("systemctl start ssh");
    await setTimeout(40_000);
    await onAll("usermod --login admin not-yet");
    await waitFor("the worker's claim", 300, () => cluster.onMachine("worker-1", "ls /run/pulumi-kubeadm-claim.lock"));
    await setTimeout(20_000);
    await cluster.onMachine("worker-1", `ip address add ${worker.address}/24 dev eth0`);
}

async function onAll(script: string): Promise<void> {
    await Promise.all(names.map((name) => cluster.onMachine(name, script)));
}
