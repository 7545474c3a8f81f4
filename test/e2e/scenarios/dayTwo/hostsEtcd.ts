import assert from "node:assert/strict";
import { change, isSettled } from "../../support/change";
import { newCluster } from "../../support/clusters";
import { lines } from "../../support/command";
import { type ExistingMachine, ExistingMachines } from "../../support/existingMachines";
import { etcdctlCommand, members } from "../../support/externalEtcd";
import { isHealthyWith } from "../../support/status";
import { containerSettings, encrypted, isClear } from "../../support/hostSettings";

const machines = new ExistingMachines("existing-etcd-e2e", "172.31.239");
const bastion = 11;
const controlPlane = 12;
const others = [controlPlane, 13, 14, 15, 16, 17];
const dead = 15;
const balancer = 18;
const cluster = newCluster("e2e-hosts-etcd", {
    platform: "hosts",
    etcd: "external",
    etcdNodes: 3,
    controlPlaneNodes: 1,
    workerNodes: 1,
    hostsBastion: "admin",
    controlPlaneEndpoint: `172.31.239.${balancer}:6443`,
    ...containerSettings,
});
const names = ["admin", "control-plane-1", "worker-1", ...members];

describe("existing machines behind a bastion, with external etcd and an external load balancer", () => {
    let hosts: Record<string, ExistingMachine> = {};
    let spare: ExistingMachine;

    before(async () => {
        await machines.start();
        const made = await Promise.all([bastion, ...others].map((number) => machines.make(number)));
        await Promise.all(others.map(isBehindBastion));
        hosts = Object.fromEntries(names.map((name, index) => [name, made[index] ?? assert.fail()]));
        spare = made.at(-1) ?? assert.fail();
        await machines.make(balancer);
        await balances(`172.31.239.${controlPlane}`);
    });

    after(async () => {
        await cluster.stop();
        await machines.stop();
    });

    it("become a cluster that needs no second update", async () => {
        cluster.configure({ hosts, hostsKey: await encrypted(cluster, machines.key) });
        await cluster.start().succeeds();

        await isSettled(cluster);
        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1", "worker-1"]);
        await isHealthyWith(cluster, members);
    });

    it("are wiped and rejoin etcd when listed in `replace`", async () => {
        const before = await memberId("etcd-1");

        await change(cluster, { replace: ["etcd-1"] }, { machines: ["etcd-1"] });

        await isHealthyWith(cluster, members);
        assert.notEqual(await memberId("etcd-1"), before);
    });

    it("can replace a dead etcd member", async () => {
        await machines.kill(dead);
        hosts = { ...hosts, "etcd-2": spare };

        // A new member address changes an API server flag, which restarts the only API server.
        await change(
            cluster,
            { hosts },
            { machines: ["control-plane-1", ...members], clusterSteps: ["upgrade-gate"], longestGapSeconds: 40 },
        );

        await isHealthyWith(cluster, members);
    });

    it("are all wiped on destroy, while the load balancer keeps running", async () => {
        await cluster.stop();

        for (const number of [bastion, ...others.filter((number) => number !== dead)]) {
            await isClear(machines, number);
        }
        assert.equal(await machines.on(balancer, "systemctl is-active haproxy"), "active\n");
    });
});

/** Makes the machine's sshd accept logins only from the bastion. */
async function isBehindBastion(number: number): Promise<void> {
    const config = "/etc/ssh/sshd_config.d/bastion.conf";
    await machines.on(number, `echo AllowUsers admin@172.31.239.${bastion} >${config} && systemctl restart ssh`);
}

/** Configures the external load balancer, as its owner would. */
async function balances(address: string): Promise<void> {
    await machines.on(
        balancer,
        `cat >/etc/haproxy/haproxy.cfg <<'CONFIG'
defaults
    mode tcp
    timeout connect 500ms
    timeout client 4h
    timeout server 4h

listen kubernetes
    bind *:6443
    option httpchk GET /readyz
    server control-plane-1 ${address}:6443 check check-ssl verify none inter 1s fall 2 rise 1
CONFIG
systemctl restart haproxy`,
    );
}

/** The id of a member, as etcd-3 sees it. */
async function memberId(name: string): Promise<string | undefined> {
    const list = lines(await machines.on(16, etcdctlCommand("member", "list")));
    return list.find((line) => line.includes(`, ${name}, `))?.split(", ")[0];
}
