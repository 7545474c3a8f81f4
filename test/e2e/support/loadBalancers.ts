import assert from "node:assert/strict";
import type { LocalCluster } from "./cluster";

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
