import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import type { LocalCluster } from "./cluster";
import { pause } from "./command";

/** Which of two local load balancers has the address of the API; fails unless exactly one has. */
export async function holderOfAddress(cluster: LocalCluster): Promise<string> {
    const holders = await Promise.all(
        ["load-balancer", "load-balancer-2"].map(async (machine) =>
            (await cluster.onMachine(machine, "ip -4 -oneline address")).includes(".5/32") ? [machine] : [],
        ),
    );
    const [one = assert.fail("no machine has the address"), ...more] = holders.flat();
    assert.deepEqual(more, []);
    return one;
}

/** Waits, to a tenth of a second, until a machine takes connections at the address of the API. */
export async function addressIsTaken(cluster: LocalCluster): Promise<void> {
    const { hostname, port } = new URL(cluster.api.server);
    for (let attempt = 0; attempt < 300; attempt++) {
        const socket = connect(Number(port), hostname);
        const isConnected = once(socket, "connect").then(
            () => true,
            () => pause(100),
        );
        const isTaken = await Promise.race([isConnected, pause(100)]);
        socket.destroy();
        if (isTaken === true) {
            return;
        }
    }
    assert.fail("no machine has taken the address in 30 s");
}
