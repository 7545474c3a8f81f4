import assert from "node:assert/strict";
import { platforms } from "../../../components/platforms/platforms";
import { configDigest } from "../../../components/changes/configDigest";
import { splitConfirmations } from "../../../components/changes/confirmations";
import { parseLiveCluster } from "../../../components/changes/liveCluster";
import { localClaims } from "../../../components/changes/localVolumes";
import { ownershipProblems } from "../../../components/changes/ownership";
import { neverRestored } from "../../../components/changes/restores";
import { compareHost, pendingIdentity } from "../../../components/platforms/hosts/identity";
import { parseConfig } from "../../../config";
import { configuredProgram } from "../../support/configuredProgram";
import { MockStack } from "../../support/mockStack";

describe("the safeguards of an update", () => {
    const settings = { controlPlaneNodes: 1, workerNodes: 1, kubernetesVersion: "1.36.4", deletionProtection: true };
    const poolIsProtected = /deletionProtection: the pool worker .* confirmDeletion/;
    let stack: MockStack;

    beforeEach(async () => {
        stack = new MockStack(configuredProgram, settings);
        await stack.up();
    });

    afterEach(() => {
        stack.remove();
    });

    it("let a pool be deleted only after an earlier update has turned deletionProtection off", async () => {
        await stack.refuses({ workerNodes: 0, deletionProtection: false }, poolIsProtected);
        await stack.up({ workerNodes: 1 });

        const resources = await stack.up({ workerNodes: 0 });

        assert.ok(!resources.some(({ name }) => name.includes("worker-1")));
    });

    it("refuse to delete a pool in the update that turns deletionProtection on", async () => {
        await stack.up({ deletionProtection: false });

        await stack.refuses({ workerNodes: 0, deletionProtection: true }, poolIsProtected);
    });

    it("refuse an upgrade that would stop halfway", async () => {
        const conditions = [{ type: "DiskPressure", status: "True" }];
        const status = { conditions, nodeInfo: { kubeletVersion: "v1.36.4" } };
        stack.simulate("nodes", JSON.stringify({ items: [{ metadata: { name: "worker-1" }, status }] }));

        await stack.refuses({ kubernetesVersion: "1.37.1" }, /kubernetesVersion: .* worker-1 .*DiskPressure/);
    });
});

describe("ownershipProblems", () => {
    const state = { stackId: "a", serial: 9, digest: "d", claims: ["8-aa", "9-bb"], keys: { "etcd-key": "k" } };
    const own = { "stack-id": "a", serial: "9", digest: "d", claim: "9-bb", format: "2", "etcd-key": "k" };

    for (const [title, record, expected] of [
        ["accepts its own record", own, /^$/],
        ["accepts a cluster without a record", undefined, /^$/],
        ["accepts a record that an interrupted update left behind", { ...own, serial: "8", digest: "c" }, /^$/],
        ["refuses a later serial", { ...own, serial: "10" }, /serial .* is 9, but the cluster has recorded serial 10/],
        ["refuses a fork", { ...own, digest: "e" }, /another copy of this Pulumi state/],
        ["accepts the bare claim in a restored cluster", { claim: "9-bb" }, /^$/],
        ["accepts a cluster that its last claim never reached", { ...own, serial: "8", claim: "8-aa" }, /^$/],
        ["refuses a fork with the same configuration", { ...own, claim: "9-cc" }, /another copy/],
        ["refuses a fork with a lower serial", { ...own, serial: "7", claim: "7-cc" }, /another copy/],
        ["refuses another unfinished update", { ...own, claim: "10-cc" }, /serial 10.*add claim-10-cc to/],
        ["refuses another stack", { ...own, "stack-id": "b" }, /has stack-id b, but this stack's ID is a/],
        ["refuses another key", { ...own, "etcd-key": "l" }, /its original etcd-key/],
    ] as const) {
        it(title, () => {
            assert.match(ownershipProblems(state, { api: "live", record }).join(), expected);
        });
    }
});

describe("localClaims", () => {
    const on = (key: string, value: string): object => ({
        nodeAffinity: {
            required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: "In", values: [value] }] }] },
        },
    });

    for (const [title, spec, podNode, expected] of [
        ["a local volume by hostname", { local: {}, ...on("kubernetes.io/hostname", "ip-1") }, "", ["shop/db"]],
        ["a local volume by another label", { local: {}, ...on("zone", "a") }, "", ["shop/db"]],
        ["a node-local CSI volume", on("topology.topolvm.io/node", "worker-1"), "", ["shop/db"]],
        ["a hostPath volume whose pod is on the node", { hostPath: {} }, "worker-1", ["shop/db"]],
        ["no hostPath volume whose pod is elsewhere", { hostPath: {} }, "worker-10", []],
        ["no volume of another node", { local: {}, ...on("kubernetes.io/hostname", "worker-10") }, "", []],
        ["no zonal network volume", on("zone", "a"), "worker-1", []],
    ] as const) {
        it(`finds ${title}`, () => {
            const lines = [
                "Authorized users only",
                `volume ${JSON.stringify({ claimRef: { namespace: "shop", name: "db" }, ...spec })}`,
                'node worker-1 {"kubernetes.io/hostname":"ip-1","zone":"a"}',
                `pod ${podNode} shop cache db`,
                "api live",
            ];

            assert.deepEqual(localClaims(parseLiveCluster(lines.join("\n")), "worker-1"), expected);
        });
    }
});

describe("splitConfirmations", () => {
    it("counts each entry once, and forgets entries that were removed from the list", () => {
        const { used, valid } = splitConfirmations(["a", "b", "a"], { confirmed: ["a", "c"] });

        assert.deepEqual({ used, valid }, { used: ["a"], valid: ["b", "a"] });
    });

    it("accepts an entry with a serial only for that serial", () => {
        const listed = ["a@7", "b @ 7", "c@6", "d@8", "e@17", "f@70", "g@", "@7"];

        assert.deepEqual(splitConfirmations(listed, { serial: 7 }), {
            used: [],
            valid: [],
            current: ["a", "b"],
            serial: 7,
        });
    });
});

describe("compareHost", () => {
    const host = { address: "10.0.0.1", user: "root", hostKey: "ssh-ed25519 A" };

    for (const [title, identities, edit, expected] of [
        ["a first identity", {}, { identity: "1" }, "same"],
        ["a removed identity", { node: "1" }, {}, "same"],
        ["another identity", { node: "1" }, { identity: "2" }, "other"],
        ["an unknown identity", {}, { identity: pendingIdentity }, "other"],
        ["another address", {}, { address: "10.0.0.10" }, "other"],
        ["another host key", {}, { hostKey: "ssh-ed25519 B" }, "new-key"],
    ] as const) {
        it(`classifies a host with ${title} as "${expected}"`, () => {
            const before = { machines: { node: "10.0.0.1 ssh-ed25519 A" }, identities };

            assert.equal(compareHost(before, "node", { ...host, ...edit }), expected);
        });
    }
});

describe("configDigest", () => {
    const digest = (texts: Record<string, string>, releases: object[] = []): string =>
        configDigest(
            parseConfig(platforms, "dev", { workerLabels: '{"a":"x","b":"y"}', ...texts }),
            { generations: {}, restore: neverRestored },
            "seed",
            releases,
        );

    it("changes with the content of a manifest file", () => {
        assert.notEqual(digest({}, [{ objects: [1] }]), digest({}, [{ objects: [2] }]));
    });

    for (const [texts, isSame] of [
        [{ workerLabels: '{"b":"y","a":"x"}' }, true],
        [{ workerNodes: "2" }, true],
        [{ confirmDeletion: "worker" }, true],
        [{ workerNodes: "3" }, false],
    ] as const) {
        it(`${isSame ? "stays" : "changes"} with ${JSON.stringify(texts)}`, () => {
            assert.equal(digest(texts) === digest({}), isSame);
        });
    }
});
