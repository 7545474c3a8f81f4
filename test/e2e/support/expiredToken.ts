import assert from "node:assert/strict";
import { isSettled, underTraffic } from "./change";
import type { LocalCluster } from "./cluster";
import { run } from "./command";
import { killed } from "./interrupted";

/**
 * Kills an update when it starts to join `node`, and deletes the bootstrap token, as Kubernetes does after an hour.
 * Asserts that the next update joins the node and leaves no token behind.
 */
export async function joinsAfterTokenExpiry(
    cluster: LocalCluster,
    node: string,
    operation: "create" | "create-replacement",
): Promise<void> {
    const container = cluster.container(node);

    await underTraffic(cluster.api, 5, async () => {
        // Pause the machine, so that it cannot join with the token.
        await killed(cluster, [`${operation} ${node}-join`, 0], () => run("docker", ["pause", container]));
        const [token = ""] = await tokensOf(cluster, node);
        await cluster.kubectl(["--namespace", "kube-system", "delete", "secret", token]);
        await run("docker", ["unpause", container]);
        await cluster.start().succeeds();
    });

    await isSettled(cluster);
    assert.ok((await cluster.readyNodes()).includes(node));
    assert.deepEqual(await tokensOf(cluster, node), []);
}

/** The names of a node's bootstrap token Secrets. */
async function tokensOf(cluster: LocalCluster, node: string): Promise<string[]> {
    const tokens = ["get", "secrets", "--field-selector", "type=bootstrap.kubernetes.io/token", "--output", "json"];
    const { items } = JSON.parse(await cluster.kubectl(["--namespace", "kube-system", ...tokens])) as {
        items: readonly { metadata: { name: string }; data: { description?: string } }[];
    };
    return items
        .filter(({ data }) => Buffer.from(data.description ?? "", "base64").toString() === node)
        .map(({ metadata }) => metadata.name);
}
