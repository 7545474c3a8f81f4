import assert from "node:assert/strict";
import type { LocalCluster } from "./cluster";

/** Asserts that exactly these control planes are Ready, and that they are the only etcd members. */
export async function controlPlanesAre(cluster: LocalCluster, numbers: readonly number[]): Promise<void> {
    const names = numbers.map((number) => `control-plane-${number}`);
    assert.deepEqual(
        (await cluster.readyNodes()).filter((name) => name.startsWith("control-plane-")),
        names,
    );
    assert.deepEqual(
        await cluster.etcdMembers(names[0]),
        names.map((name) => `${name} started`),
    );
}

/** Asserts that exactly these workers of the default pool are Ready. */
export async function workersAre(cluster: LocalCluster, numbers: readonly number[]): Promise<void> {
    assert.deepEqual(
        (await cluster.readyNodes()).filter((name) => name.startsWith("worker-")),
        numbers.map((number) => `worker-${number}`),
    );
}

/** Returns the unique identity of a node's machine. */
export async function machineOf(cluster: LocalCluster, node: string): Promise<string> {
    const path = String.raw`jsonpath={.metadata.annotations.pulumi-kubeadm/machine}`;
    return cluster.kubectl(["get", "node", node, "--output", path]);
}
