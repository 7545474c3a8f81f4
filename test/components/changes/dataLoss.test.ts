import assert from "node:assert/strict";
import { advise, announceEffects } from "../../../components/changes/announce";
import { changeEffects } from "../../../components/changes/changeEffects";
import { type ClusterFacts, facts } from "../../../components/changes/clusterFacts";
import { neverRestored, restoreAfter } from "../../../components/changes/restores";
import { differences } from "../../../cli/review/against";
import { happenings } from "../../../cli/review/happenings";
import { markdown } from "../../../cli/review/markdown";
import type { Step } from "../../../cli/review/preview";
import { reviewOf } from "../../../cli/review/review";
import { configOf } from "../../support/configOf";
import { programLog } from "../../support/programLog";

type Edit = Partial<ClusterFacts>;

const cluster = facts(configOf({ etcd: "external" }), "172.30.0.5:6443", {
    renewals: {},
    generations: {},
    restore: neverRestored,
    hosts: {},
});
const hosts: Edit = { platform: "hosts", machines: { "worker-2": "10.0.0.1 key" } };
const aws: Edit = { platform: "aws", autoscalingPools: ["batch"] };
const fewer: Edit = { workerNodes: ["worker-1"] };
const single: Edit = { controlPlaneNodes: ["control-plane-1"] };
const replaced: Edit = { generations: { "worker-2": 1 } };
const moved: Edit = { machines: { "worker-2": "10.0.0.2 key" } };
const restored: Edit = { restore: restoreAfter(neverRestored, "a.db", "abc") };

function announce(from: Edit, to: Edit): () => Promise<void> {
    return () => announceEffects(changeEffects({ ...cluster, ...from }, { ...cluster, ...from, ...to }));
}

function deletion(type: string, name: string): Step {
    return { op: "delete", urn: `urn:pulumi:dev::p::kubeadm:${type}::${name}` };
}

describe("data loss is a warning in the preview, and irreversible in the review", () => {
    const deleted = /^local PersistentVolumes, hostPath/;
    const table: readonly (readonly [string, Edit, Edit, RegExp])[] = [
        ["a removed worker", {}, fewer, deleted],
        ["a removed host", hosts, fewer, /^emptyDir.* left behind/],
        ["removed control planes", {}, single, /^any etcd snapshots.*, local PersistentVolumes/],
        ["removed etcd members", hosts, { etcdNodes: ["etcd-1"] }, /^any etcd snapshots on the machine$/],
        ["a removed auto scaling pool", aws, { autoscalingPools: [] }, deleted],
        ["an instance refresh", aws, { poolKubelets: { batch: { maxPods: 9 } } }, deleted],
        ["a replaced container", {}, replaced, deleted],
        ["a replaced instance", aws, replaced, deleted],
        ["a replaced etcd member", aws, { generations: { "etcd-1": 1 } }, /^any etcd snapshots.* disks$/],
        ["a host that is reset", hosts, replaced, /^emptyDir.* stay on the machine$/],
        ["a node that moves to another host", hosts, moved, /^emptyDir.* left behind/],
        ["a restore", {}, restored, /after the snapshot, any etcd snapshots.*, local PersistentVolumes/],
        ["a restore on hosts", hosts, restored, /after the snapshot.* stay on the machine$/],
        ["a restore on another host", hosts, { ...restored, ...moved }, /local volumes of worker-2 are left behind/],
    ];
    for (const [title, from, to, expected] of table) {
        it(`for ${title}`, async () => {
            const plain = await programLog("preview", announce(from, to));
            const review = reviewOf("dev", { steps: [], diagnostics: await programLog("review", announce(from, to)) });

            const lost = review.happens.filter(({ isFinal }) => isFinal).map(({ dataLost }) => dataLost);
            const warnings = plain.filter(({ severity }) => severity === "warn");
            assert.match(lost.join(), expected);
            assert.deepEqual(
                warnings.map(({ message }) => message.split("; data lost: ")[1]),
                lost,
            );
            assert.match(markdown(review), /<br>data lost: /);
        });
    }
});

describe("the review", () => {
    for (const [from, type] of [
        [{}, "LocalMachine"],
        [hosts, "HostMachine"],
        [aws, "AwsMachine"],
    ] as const) {
        it(`shows the removal of a ${type} once, and the same after a failed attempt`, async () => {
            const steps = [deletion("index:Node", "worker-2"), deletion(`platforms:${type}`, "machines-worker-2")];

            const first = happenings({ steps, diagnostics: await programLog("review", announce(from, fewer)) });

            assert.equal(first.length, 1);
            assert.deepEqual(happenings({ steps, diagnostics: [] }), first);
            assert.deepEqual(happenings({ steps: steps.slice(1), diagnostics: [] }), first);
        });
    }

    for (const [count, from, expected] of [
        [3, {}, /may stop responding/],
        [1, single, /is unavailable during this step/],
    ] as const) {
        it(`reports the impact on clients when 1 of ${count} control planes renews its certificates`, async () => {
            const diagnostics = await programLog(
                "review",
                announce(from, { renewals: { "control-plane-1": "2030-01-01" } }),
            );

            assert.match(happenings({ steps: [], diagnostics })[0]?.noticed ?? "", expected);
        });
    }

    it("lists the program's advice, and ignores it when comparing with a saved review", async () => {
        const action = (): Promise<void> => advise("worker-1: it is lost (soon)");
        const plain = await programLog("preview", action);

        const review = reviewOf("dev", { steps: [], diagnostics: await programLog("review", action) });

        assert.deepEqual(plain, [{ severity: "warn", message: "worker-1: it is lost (soon)" }]);
        assert.deepEqual(review.advice, ["worker-1: it is lost (soon)"]);
        assert.deepEqual(differences(reviewOf("dev", { steps: [], diagnostics: [] }), review), []);
    });
});
