import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import type { LocalCluster } from "./cluster";
import { pause } from "./command";

/** Returns which of the two local load balancers holds the API's virtual IP. Fails unless exactly one does. */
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

/** Polls every 100 ms until the API's address accepts connections. */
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
