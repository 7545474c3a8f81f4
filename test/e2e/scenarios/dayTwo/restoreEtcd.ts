import assert from "node:assert/strict";
import { isSettled } from "../../support/change";
import { cluster } from "../../support/etcdCluster";
import { allMembersVote } from "../../support/externalEtcd";
import { killedAt } from "../../support/interrupted";
import { dataOf, lose, loseQuorum, restore, write } from "../../support/restores";

describe("external etcd that is lost", () => {
    before(() => cluster.ensure({ workerNodes: 1, replace: undefined }));

    it("is restored from its snapshot on new machines after all machines are lost", async () => {
        // This client keeps the CA and credentials from before the loss.
        const { api } = cluster;
        await write(cluster, "before");
        const restoreFrom = await cluster.backup();
        await write(cluster, "after");
        await lose(cluster, ...(await cluster.machines()));

        await restore(cluster, restoreFrom);

        await isWhole();
        assert.deepEqual(await dataOf(api), ["before"]);
    });

    it("recovers the latest write from the last of three members, although the engine is killed twice", async () => {
        const { api } = cluster;
        await loseQuorum(cluster, "etcd-1", "etcd-2");
        const restoreFrom = await cluster.backup();

        cluster.configure({ restoreFrom });
        await killedAt(cluster, [`create-replacement ${cluster.stack}-etcd-init`, 700]);
        await killedAt(cluster, [`create-replacement ${cluster.stack}-init`, 3000]);
        await cluster.start().succeeds();

        await isWhole();
        assert.deepEqual(await dataOf(api), ["before", "last"]);
    });
});

async function isWhole(): Promise<void> {
    assert.deepEqual(await cluster.readyNodes(), ["control-plane-1", "worker-1"]);
    await allMembersVote(cluster);
    await isSettled(cluster);
}
