import assert from "node:assert/strict";
import { change, changeWithLoadBalancer, isSettled } from "../../support/change";
import { newCluster } from "../../support/clusters";
import { type ExistingMachine, ExistingMachines } from "../../support/existingMachines";
import { containerSettings, encrypted, isClear } from "../../support/hostSettings";
import { dataOf, restore, write } from "../../support/restores";

const stack = "e2e-hosts";
const machines = new ExistingMachines("existing-e2e", "172.31.250");
const cluster = newCluster(stack, {
    platform: "hosts",
    controlPlaneNodes: 3,
    workerNodes: 2,
    ...containerSettings,
});
const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];

describe("existing machines", () => {
    let hosts: Record<string, ExistingMachine> = {};
    let spare: ExistingMachine;

    before(async () => {
        await machines.start();
        const made = await Promise.all(
            [11, 12, 13, 14, 15, 16, 17].map((number) => machines.make(number, number > 14 ? 2222 : undefined)),
        );
        hosts = Object.fromEntries(
            ["load-balancer", ...nodes].map((name, index) => [name, made[index] ?? assert.fail()]),
        );
        spare = made.at(-1) ?? assert.fail();
    });

    after(async () => {
        await cluster.stop();
        await machines.stop();
    });

    it("are refused while their SSH key is stored in plain text", async () => {
        cluster.configure({ hosts, hostsKey: machines.key });

        assert.match(await cluster.pulumi("preview").fails(), /hostsKey: is stored in plain text/);
    });

    it("become a cluster that needs no second update", async () => {
        cluster.configure({ hostsKey: undefined });
        cluster.configure({ hostsKey: await encrypted(cluster, machines.key) });
        const predicted = await cluster.predictedSteps();
        const update = cluster.start();
        await update.succeeds();

        // A preview omits the default providers, which the first update creates.
        const done = update.events.operations().filter((step) => !/^create default(_|$)/.test(step));
        assert.deepEqual(done, predicted);
        await isSettled(cluster);
        assert.deepEqual(await cluster.readyNodes(), nodes);
    });

    it("are reported healthy by `status`", async () => {
        const { code, stdout } = await cluster.status();

        assert.equal(code, 0, stdout);
    });

    it("cannot be claimed by a second stack", async () => {
        const other = newCluster(`${stack}-2`, { platform: "hosts", controlPlaneNodes: 1, workerNodes: 0 });
        other.configure({ hosts: { "load-balancer": spare, "control-plane-1": hosts["worker-1"] } });
        other.configure({ hostsKey: await encrypted(other, machines.key) });

        const output = await other.start().fails();

        assert.match(output, new RegExp(`the machine belongs to the cluster ${stack} [0-9a-f]{16}`));
        await other.stop();
        assert.deepEqual(await cluster.readyNodes(), nodes);
        await isClear(machines, 17);
    });

    it("can replace another machine, which is wiped", async () => {
        const { "worker-2": old } = hosts;
        hosts = { ...hosts, "worker-2": spare };

        await change(cluster, { hosts }, { machines: ["worker-2"] });

        assert.deepEqual(await cluster.readyNodes(), nodes);
        assert.equal(await addressOf("worker-2"), spare.address);
        await isClear(machines, 16);
        spare = old ?? assert.fail();
    });

    it("are wiped and rejoin when listed in `replace`, even the first control plane", async () => {
        await change(cluster, { replace: ["control-plane-1"] }, { machines: ["control-plane-1"] });

        assert.deepEqual(await cluster.readyNodes(), nodes);
        assert.equal((await cluster.etcdMembers("control-plane-2")).length, 3);
    });

    it("are wiped and set up again together with the load balancer", async () => {
        await changeWithLoadBalancer(cluster, ["control-plane-2"]);

        assert.deepEqual(await cluster.readyNodes(), nodes);
    });

    it("can be replaced while dead", async () => {
        await machines.kill(14);
        hosts = { ...hosts, "control-plane-3": spare };

        await change(cluster, { hosts }, { machines: ["control-plane-3"], clusterSteps: ["load-balancer-haproxy"] });

        assert.deepEqual(await cluster.readyNodes(), nodes);
        assert.deepEqual(
            await cluster.etcdMembers(),
            nodes.slice(0, 3).map((name) => `${name} started`),
        );
    });

    it("run no kubelet when they boot after being replaced", async () => {
        await machines.boot(14);

        assert.equal(await machines.on(14, "systemctl is-active kubelet || true"), "inactive\n");
        assert.match(
            await machines.on(14, "journalctl --unit kubelet"),
            /another machine has replaced this one as control-plane-3/,
        );
        await machines.kill(14);
    });

    it("are reported and left untouched when already in use", async () => {
        await machines.on(15, "systemctl is-active kubelet");
        const other = await machines.make(18);
        await machines.on(18, "install -D /dev/null /etc/kubernetes/kubelet.conf");
        cluster.configure({ workerNodes: 3, hosts: { ...hosts, "worker-3": other } });

        assert.match(
            await cluster.start().fails(),
            /\/etc\/kubernetes\/kubelet\.conf exists; the machine is already in use/,
        );

        cluster.configure({ workerNodes: 2, hosts });
        await cluster.start().succeeds();
        assert.equal(await machines.on(18, "ls /etc/kubernetes"), "kubelet.conf\n");
    });

    it("are all rebuilt from a snapshot by a restore that also replaces the load balancer", async () => {
        const { api } = cluster;
        await write(cluster, "before");
        const restoreFrom = await cluster.backup();
        await write(cluster, "after");
        // Node removal used to run on the old load balancer, whose SSH keys do not match the new one at its address.
        hosts = { ...hosts, "load-balancer": await machines.make(11) };
        cluster.configure({ hosts });

        await restore(cluster, restoreFrom);

        assert.deepEqual(await cluster.readyNodes(), nodes);
        const data = await dataOf(api);
        assert.deepEqual([data.includes("before"), data.includes("after")], [true, false]);
        await isSettled(cluster);
    });

    it("are wiped when removed, singly or by destroying the cluster", async () => {
        const { "worker-2": gone, ...others } = hosts;
        assert.ok(gone);
        await change(cluster, { workerNodes: 1, hosts: others }, { machines: ["worker-2"], clusterSteps: ["declare"] });
        await isClear(machines, 17);

        await cluster.stop();

        for (const number of [11, 12, 13, 15, 16]) {
            await isClear(machines, number);
        }
    });
});

async function addressOf(node: string): Promise<string> {
    return cluster.kubectl(["get", "node", node, "--output", "jsonpath={.status.addresses[0].address}"]);
}
