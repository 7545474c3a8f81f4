import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { basename, join } from "node:path";
import { isSettled } from "../../support/change";
import { project } from "../../support/cluster";
import { controlPlanes } from "../../support/clusters";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { killedAt } from "../../support/interrupted";
import { dataOf, lose, loseQuorum, restore, snapshots, write } from "../../support/restores";

describe("a cluster that is lost", () => {
    before(() => cluster.ensure(withWorkers(1)));

    it("is restored from its snapshot on new machines after all machines are lost", async () => {
        // This client keeps the CA and credentials from before the loss.
        const { api } = cluster;
        await write(cluster, "before");
        const taken = await cluster.backup();
        await write(cluster, "after");
        rmSync(join(project, taken));
        const restoreFrom = await cluster.backup(`control-plane-1:${snapshots}/${basename(taken)}`);
        assert.equal(restoreFrom, taken);
        await lose(cluster, ...(await cluster.machines()));

        await restore(cluster, restoreFrom);

        await isWhole();
        assert.deepEqual(await dataOf(api), ["before"]);
    });

    it("is unchanged when the snapshot file is deleted, and when restoreFrom is removed", async () => {
        rmSync(join(project, ".state", cluster.stack, "backups"), { recursive: true });
        await isSettled(cluster);

        cluster.configure({ restoreFrom: undefined });
        await isSettled(cluster);

        assert.deepEqual(await dataOf(cluster.api), ["before"]);
    });

    it("refuses a restoreFrom file that is not a snapshot", async () => {
        cluster.configure({ restoreFrom: "README.md" });

        const output = await cluster.pulumi("preview").fails();

        assert.match(output, /restoreFrom: README\.md is not an etcd snapshot/);
    });

    it("recovers the latest write from the last of three control planes, although the engine is killed", async () => {
        const { api } = cluster;
        await loseQuorum(cluster, "control-plane-1", "control-plane-2");
        const restoreFrom = await cluster.backup();

        cluster.configure({ restoreFrom });
        await killedAt(cluster, [`create-replacement ${cluster.stack}-init`, 4000]);
        await cluster.start().succeeds();

        await isWhole();
        assert.deepEqual(await dataOf(api), ["before", "last"]);
    });
});

async function isWhole(): Promise<void> {
    assert.deepEqual(await cluster.readyNodes(), [...controlPlanes, "worker-1"]);
    assert.deepEqual(
        await cluster.etcdMembers(),
        controlPlanes.map((name) => `${name} started`),
    );
    await isSettled(cluster);
}
