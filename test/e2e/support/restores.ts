import assert from "node:assert/strict";
import type { ApiClient } from "./apiClient";
import type { LocalCluster } from "./cluster";
import { pause, run, waitFor } from "./command";

/** Where machines store their etcd snapshots. */
export const snapshots = "/var/lib/pulumi-kubeadm/etcd-snapshots";
const configMaps = "/api/v1/namespaces/default/configmaps";

export async function write({ api }: LocalCluster, name: string): Promise<void> {
    await api.apply(`${configMaps}/${name}`, { apiVersion: "v1", kind: "ConfigMap", metadata: { name } });
}

/** The names of the test ConfigMaps that currently exist, except those that `underTraffic` leaves behind. */
export async function dataOf(api: ApiClient): Promise<string[]> {
    // A ConfigMapList.
    const { items } = JSON.parse(await api.get(configMaps)) as { items: readonly { metadata: { name: string } }[] };
    const names = items.map(({ metadata }) => metadata.name);
    return names.filter((name) => !/^(kube-root-ca\.crt|ledger|traffic-\d+)$/.test(name)).sort();
}

/** Deletes the machines and their disks. */
export async function lose(cluster: LocalCluster, ...machines: readonly string[]): Promise<void> {
    await run("docker", ["rm", "--force", "--volumes", ...machines.map((machine) => cluster.container(machine))]);
}

/** Writes the ConfigMap "last", deletes the machines, and waits until the API fails for lack of etcd quorum. */
export async function loseQuorum(cluster: LocalCluster, ...machines: readonly string[]): Promise<void> {
    const { api } = cluster;
    await write(cluster, "last");
    // Let the followers learn that the write is committed.
    await pause(2000);
    await lose(cluster, ...machines);
    await waitFor("the API to be lost", 120, () =>
        dataOf(api).then(
            () => undefined,
            () => true,
        ),
    );
}

/** Sets `restoreFrom`, runs the update, and asserts that its steps match the preview. */
export async function restore(cluster: LocalCluster, restoreFrom: string): Promise<void> {
    const began = Date.now();
    cluster.configure({ restoreFrom });
    const predicted = await cluster.predictedSteps();
    const update = cluster.start();
    await update.succeeds();
    console.log(`      ${Math.round((Date.now() - began) / 1000)} s with its preview`);

    assert.deepEqual(update.events.operations(), predicted);
}
