import assert from "node:assert/strict";
import { changesOf, externalEtcd } from "../../support/externalEtcd";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const admit = programScript("etcd-admit");
const endpoints = [1, 2, 3].map((number) => `https://10.0.0.3${number}:2379`);
const values = {
    NODE: "etcd-2",
    ADDRESS: "10.0.0.32",
    IDENTITY: "container-2",
    ETCD_ENDPOINTS: endpoints,
    ETCD_CA: "the CA",
    ETCD_CERTIFICATE: "the certificate",
    ETCD_KEY: "the secret key",
};
const ownKey = "pulumi-kubeadm/machines/etcd-2";

describe("the admission of a member of external etcd", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("adds the machine as a learner, which has no vote", () => {
        externalEtcd(node, ["1"]);

        const run = node.run(admit, values);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(changesOf(node), ["member add etcd-2 --learner --peer-urls https://10.0.0.32:2380"]);
    });

    it("queries all members, and keeps the key out of files, output and command lines", () => {
        externalEtcd(node, ["1"]);

        const run = node.run(admit, values);

        const shown = [run.stdout, run.stderr, ...node.calls(), ...Object.values(node.files())].join("\n");
        assert.doesNotMatch(shown, /the secret key/);
        assert.match(node.inputs(), /the secret key\n/);
        assert.ok(node.calls("etcdctl").every((line) => line.includes(` --endpoints ${endpoints.join(",")} `)));
    });

    it("does nothing for a machine that is a member already", () => {
        externalEtcd(node, ["1", "2"], { keys: { [ownKey]: "container-2" } });

        const run = node.run(admit, values);

        assert.equal(run.stdout, "etcd-2: already an etcd member\n");
        assert.deepEqual(changesOf(node), []);
    });

    it("first removes the member of a previous machine with the same name", () => {
        externalEtcd(node, ["1", "2", "3"], { keys: { [ownKey]: "container-1" } });

        node.run(admit, values);

        assert.deepEqual(changesOf(node), [
            "member remove 2222",
            "member add etcd-2 --learner --peer-urls https://10.0.0.32:2380",
        ]);
    });
});

describe("the eviction of a member of external etcd", () => {
    const allowed = [
        { title: "all members are healthy", members: ["1", "2", "3"] },
        { title: "it is the only unhealthy member", members: ["1", "2", "3"], unhealthy: [2] },
        { title: "its machine was lost while it was a learner", members: ["1", "2 learner", "3"], unhealthy: [2] },
    ];

    allowed.forEach(({ title, members, unhealthy }) => {
        it(`transfers leadership and removes the member when ${title}`, () => {
            const { node, run } = evict(members, unhealthy);

            assert.equal(run.status, 0, run.stderr);
            assert.deepEqual(changesOf(node), [
                "txn",
                "move-leader 3333 --endpoints https://10.0.0.32:2379",
                "member remove 2222",
                "del pulumi-kubeadm/turn",
            ]);
        });
    });

    it("removes nothing if the machine is not a member", () => {
        const { node, run } = evict(["1", "3"]);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(
            changesOf(node).filter((line) => line.startsWith("member")),
            [],
        );
    });

    const refused = [
        {
            title: "another member is unhealthy",
            members: ["1", "2", "3"],
            unhealthy: [3],
            seen: /10\.0\.0\.33: is unhealthy/,
        },
        {
            title: "there are fewer members than configured",
            members: ["1", "2"],
            seen: /2 members, but 3 are configured: /,
        },
        {
            title: "another member has not started",
            members: ["1", "2", "3 unstarted"],
            seen: /an etcd member has not started/,
        },
        {
            title: "another member is a learner",
            members: ["1", "2", "3 learner"],
            seen: /an etcd member is still a learner/,
        },
        {
            title: "it is the only member",
            members: ["2"],
            keys: { "pulumi-kubeadm/size": "1" },
            seen: /there is no other member/,
        },
        {
            title: "another member holds the lock",
            members: ["1", "2", "3"],
            keys: { "pulumi-kubeadm/turn": "etcd-3" },
            seen: /etcd-3 holds the lock for restarts and removals/,
        },
        {
            title: "the desired member count is not recorded",
            members: ["1", "2", "3"],
            keys: { "pulumi-kubeadm/size": "" },
            seen: /the desired number of members is not recorded in etcd/,
        },
    ];

    refused.forEach(({ title, members, unhealthy, keys, seen }) => {
        it(`waits, then changes nothing, when ${title}`, () => {
            const { node, run } = evict(members, unhealthy, keys);

            assert.equal(run.status, 97);
            assert.match(run.stderr, /seen: {4}etcd would lose its quorum: /);
            assert.match(run.stderr, seen);
            assert.deepEqual(changesOf(node), []);
        });
    });

    it("reuses its own lock from an interrupted run", () => {
        const { node, run } = evict(["1", "2", "3"], [], { "pulumi-kubeadm/turn": "etcd-2" });

        assert.equal(run.status, 0, run.stderr);
        assert.ok(changesOf(node).includes("member remove 2222"));
    });

    function evict(
        members: readonly string[],
        unhealthy: readonly number[] = [],
        keys: Readonly<Record<string, string>> = {},
    ): { node: FakeNode; run: Run } {
        const node = fakeNode();
        externalEtcd(node, members, { unhealthy, keys });
        return { node, run: node.run(admit, values, "delete") };
    }
});
