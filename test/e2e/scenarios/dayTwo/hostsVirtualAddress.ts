import assert from "node:assert/strict";
import { change, isSettled, underTraffic } from "../../support/change";
import { controlPlanes, newCluster } from "../../support/clusters";
import { pause, waitFor } from "../../support/command";
import { type ExistingMachine, ExistingMachines } from "../../support/existingMachines";
import { containerSettings, encrypted, isClear } from "../../support/hostSettings";

const network = "172.31.238";
const virtualAddress = `${network}.10`;
const machines = new ExistingMachines("existing-address-e2e", network);
const settings = { platform: "hosts", workerNodes: 0, ...containerSettings };
const spare = 15;
const made = new Map<number, ExistingMachine>();

describe("a virtual address", () => {
    before(async () => {
        await machines.start();
        await Promise.all([11, 12, 13, 14, spare].map(async (number) => made.set(number, await machines.make(number))));
    });

    after(async () => {
        await machines.stop();
    });

    describe("shared by control planes", () => {
        const cluster = newCluster("e2e-address", { ...settings, controlPlaneNodes: 3, virtualAddress });
        const hosts = hostsOf({ admin: 11, "control-plane-1": 12, "control-plane-2": 13, "control-plane-3": 14 });

        after(async () => {
            await cluster.stop();
        });

        it("is the endpoint of a cluster that needs no second update", async () => {
            cluster.configure({ hosts: hosts(), hostsKey: await encrypted(cluster, machines.key) });
            await cluster.start().succeeds();

            await isSettled(cluster);
            assert.equal(await cluster.output("controlPlaneEndpoint"), `${virtualAddress}:6443`);
            assert.deepEqual(await cluster.readyNodes(), controlPlanes);
            const { code, stdout } = await cluster.status();
            assert.equal(code, 0, stdout);
        });

        it("fails over when its holder dies, and does not fail back", async () => {
            const numbers = [12, 13, 14];
            const dead = await holder(numbers);
            const living = numbers.filter((number) => number !== dead);

            await underTraffic(cluster.api, 5, async () => {
                await machines.kill(dead);
                await waitFor("another machine to have the address", 30, () => holder(living));
            });

            const next = await holder(living);
            await underTraffic(cluster.api, 5, async () => {
                await machines.boot(dead);
                await waitFor("its API server to count again", 300, async () =>
                    (await machines.on(dead, "journalctl --boot --unit keepalived")).includes("from 100 to 200")
                        ? true
                        : undefined,
                );
                // Longer than a failover takes.
                await pause(5000);
            });
            assert.equal(await holder(numbers), next);
        });

        it("moves to another machine when its holder is replaced", async () => {
            const leaving = await holder([12, 13, 14]);
            const name = controlPlanes[leaving - 12] ?? assert.fail();

            await change(cluster, { hosts: { ...hosts(), [name]: made.get(spare) } }, { machines: controlPlanes });

            const staying = [12, 13, 14, spare].filter((number) => number !== leaving);
            await holder(staying);
            for (const number of staying) {
                const config = await machines.on(number, "cat /etc/keepalived/keepalived.conf");
                assert.ok(!config.includes(`${network}.${leaving}\n`), config);
            }
            await isClear(machines, leaving);
        });
    });

    describe("shared by load balancers", () => {
        // Initially the address of the single load balancer.
        const address = `${network}.11`;
        const cluster = newCluster("e2e-address-pair", { ...settings, controlPlaneNodes: 1 });
        const hosts = hostsOf({ "load-balancer": 11, "control-plane-1": 13 });

        after(async () => {
            await cluster.stop();
        });

        it("can reuse the address of a cluster's single load balancer", async () => {
            cluster.configure({ hosts: hosts(), hostsKey: await encrypted(cluster, machines.key) });
            await cluster.start().succeeds();
            const own = `${network}.16`;
            await machines.on(11, `ip address delete ${address}/24 dev eth0 && ip address add ${own}/24 dev eth0`);
            const { "load-balancer": first, ...others } = hosts();
            const pair = { "load-balancer": { ...first, address: own }, "load-balancer-2": made.get(12), ...others };
            cluster.configure({ hosts: pair, virtualAddress: address });

            await cluster.start().succeeds();

            await isSettled(cluster);
            assert.deepEqual(await cluster.readyNodes(), ["control-plane-1"]);
            const { code, stdout } = await cluster.status();
            assert.equal(code, 0, stdout);
        });

        it("fails over when HAProxy stops, and when its holder dies", async () => {
            const first = await holder([11, 12], address);
            const second = first === 11 ? 12 : 11;
            await underTraffic(cluster.api, 8, async () => {
                await machines.on(first, "systemctl stop haproxy");
                await waitFor("the other machine to have the address", 30, () => holder([second], address));
            });
            await machines.on(first, "systemctl start haproxy");

            await underTraffic(cluster.api, 5, async () => {
                await machines.kill(second);
                await waitFor("the first machine to have the address", 30, () => holder([first], address));
            });
        });
    });
});

/** Builds the `hosts` setting from machine numbers. Lazy, because the machines are created later. */
function hostsOf(numbers: Readonly<Record<string, number>>): () => Record<string, ExistingMachine> {
    return () =>
        Object.fromEntries(
            Object.entries(numbers).map(([name, number]) => [name, made.get(number) ?? assert.fail(name)]),
        );
}

/** Returns the number of the machine that holds the address. Fails unless exactly one does. */
async function holder(numbers: readonly number[], address = virtualAddress): Promise<number> {
    const holders = await Promise.all(
        numbers.map(async (number) => {
            const found = await machines.on(number, `ip -4 -oneline address show to ${address}`);
            return found === "" ? [] : [number];
        }),
    );
    const [one = assert.fail("no machine has the address"), ...more] = holders.flat();
    assert.deepEqual(more, []);
    return one;
}
