import assert from "node:assert/strict";
import { instanceUserData } from "../../../../components/platforms/aws/userData";
import { newCluster } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { ExistingMachines } from "../../support/existingMachines";
import { FakeAws } from "../../support/fakeAws";
import { containerSettings, encrypted } from "../../support/hostSettings";
import { handOverTokens, pool, userDataFor } from "../../support/selfJoining";
import { virtualHost } from "../../support/virtual/host";
import { slowSeconds, VirtualMachine } from "../../support/virtual/machine";
import { runProbe } from "../../support/virtual/probe";
import { calmFlannel, lightLoad } from "../../support/virtual/settings";

const prefix = "172.31.211";
const machines = new ExistingMachines("existing-cloud-e2e", prefix);
const cluster = newCluster("e2e-cloud-init", {
    platform: "hosts",
    controlPlaneNodes: 1,
    workerNodes: 0,
    hostsBastion: "load-balancer",
    ...lightLoad,
    ...containerSettings,
});
const instance = { id: "i-0aaaaaaaaaaaaaaa1", address: `${prefix}.22`, allowed: "GetParameter" } as const;
/** A pod created before flannel runs is retried constantly, which starves flannel's startup. */
const untilFlannelRuns = `timeout ${slowSeconds} sh -c 'until [ -e /run/flannel/subnet.env ]; do sleep 10; done'`;

describe("user data of platform aws, run by cloud-init on virtual machines", function () {
    this.timeout(3 * slowSeconds * 1000);
    // Each test depends on the previous one.
    this.bail(true);
    const aws = new FakeAws(pool.parameter, pool.group);
    const made = new Map<string, VirtualMachine>();
    const onBoth = async (work: (machine: VirtualMachine, node: string) => Promise<void>): Promise<void> => {
        assert.equal(made.size, 2);
        await Promise.all([...made].map(([node, machine]) => work(machine, node)));
    };
    let hosts = {};

    before(async () => {
        await machines.start();
        hosts = { "load-balancer": await machines.make(5), "control-plane-1": await machines.make(11) };
        cluster.configure({ hosts, hostsKey: await encrypted(cluster, machines.key) });
        await cluster.start().succeeds();
        await cluster.kubectl(calmFlannel);
    });

    after(async () => {
        await Promise.all([...made.values()].map((machine) => machine.delete()));
        await cluster.stop();
        await Promise.all([aws.stop(), machines.stop()]);
    });

    it("joins a pool instance and an instance behind a bastion", async () => {
        await Promise.all([joinByItself(), joinOverBastion()]);

        await onBoth(async (machine, node) => {
            // The exit code is non-zero for warnings too.
            await machine.run("cloud-init status --wait --long");
            await machine.run(untilFlannelRuns);
            await runProbe(cluster, node);
            assert.equal(await machine.run("stat --format %F /etc/kubernetes/manifests"), "directory\n");
        });
        assert.deepEqual(aws.refusals, []);
    });

    it("keeps pod routes during an unattended upgrade of systemd", () =>
        onBoth(async (machine, node) => {
            const networkd = "systemctl show --property MainPID systemd-networkd";
            const [process, routes] = [await machine.run(networkd), await machine.run("ip route")];

            // Mark the installed version as outdated. qemu supplies the initrd.
            await machine.run(`version=$(dpkg-query --show --showformat '\${Version}' systemd)
                sed --in-place "s/$version/$version~old/g" /var/lib/dpkg/status
                echo update_initramfs=no >/etc/initramfs-tools/update-initramfs.conf
                apt-get update </dev/null; unattended-upgrade </dev/null`);

            assert.notEqual(await machine.run(networkd), process);
            assert.match(routes, /flannel\.1/);
            assert.equal(await machine.run("ip route"), routes);
            await runProbe(cluster, node);
        }));

    it("gives a pod 40 s to terminate at poweroff, and runs pods again after the next boot", () =>
        onBoth(async (machine, node) => {
            await runProbe(cluster, node, "busybox sleep 40; echo whole >/host/ended");

            await machine.powerOff();
            await machine.powerOn();

            assert.equal(await machine.run("cat /var/tmp/ended"), "whole\n");
            await machine.run(untilFlannelRuns);
            await runProbe(cluster, node);
        }));

    async function joinByItself(): Promise<void> {
        const environment = await aws.listen(`${prefix}.1`);
        aws.add({ id: "i-0ccccccccccccccc1", address: `${prefix}.11`, allowed: "PutParameter" });
        aws.add(instance);
        await machines.on(11, handOverTokens(environment));
        const userData = Buffer.from(await userDataFor(cluster), "base64");
        const { address } = instance;
        const machine = new VirtualMachine({ network: machines.cluster, address, cpus: 1, userData, environment });
        made.set(instance.id, machine);
        await machine.create();
        await waitFor("the instance to tell its group", slowSeconds, () => aws.launched[0]);
    }

    async function joinOverBastion(): Promise<void> {
        const { machine, host } = virtualHost(machines, "fixed-1", `${prefix}.21`, instanceUserData);
        made.set("fixed-1", machine);
        await machine.create();
        const kubelet = { shutdownGracePeriod: "90s", shutdownGracePeriodCriticalPods: "20s" };
        cluster.configure({ hosts: { ...hosts, "fixed-1": host }, workerPools: { fixed: { count: 1, kubelet } } });
        const { code, output } = await cluster.start().finished;
        if (code !== 0) {
            // The five-minute timeout is sized for real machines, not emulated ones.
            assert.match(output, /waited 300 s for fixed-1 to be Ready/);
            await machine.run(untilFlannelRuns);
            await cluster.start().succeeds();
        }
    }
});
