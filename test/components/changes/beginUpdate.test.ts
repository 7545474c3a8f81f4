import assert from "node:assert/strict";
import { configuredProgram } from "../../support/configuredProgram";
import { MockStack } from "../../support/mockStack";
import { programLog } from "../../support/programLog";
import { simulatedSnapshot } from "../../support/simulatedCluster";
import { snapshot, snapshotFile } from "../../support/snapshot";

const flag = { schedulerExtraArgs: { v: "3" } };
const restore = { restoreFrom: snapshotFile(snapshot()) };
const saved = `.state/stack/backups/${simulatedSnapshot}`;
const afterClaim = { afterClaim: true };

describe("before its first step, an update", () => {
    let original: MockStack;
    let stack: MockStack;
    const record = (): Record<string, string> => JSON.parse(stack.read("record") ?? "") as Record<string, string>;
    const outputOf = async (edit: Record<string, unknown>): Promise<string> =>
        JSON.stringify(await programLog("preview", () => stack.up(edit)));
    const interrupt = (): Promise<unknown> => stack.up(flag, "stack-state-record");

    before(async () => {
        original = new MockStack(configuredProgram, { controlPlaneNodes: 3, workerNodes: 0 });
        await original.up();
    });

    beforeEach(() => {
        stack = original.copy();
    });

    afterEach(() => {
        stack.remove();
    });

    after(() => {
        original.remove();
    });

    it("claims the next serial, which its own state continues at once", async () => {
        await interrupt();
        assert.match(`${record()["serial"] ?? ""} ${record()["claim"] ?? ""}`, /^1 2-\w+$/);

        await stack.up();

        assert.equal(parseInt(record()["claim"] ?? ""), Number(record()["serial"]));
        assert.equal(stack.read("lock"), undefined);
    });

    it("finishes a first update that has written its record, also after an edit", async () => {
        const { digest } = record();
        stack.state = { ...stack.state, outputs: {} };

        await stack.up(flag);

        assert.notEqual(record()["digest"], digest);
    });

    it("claims nothing if it changes nothing", async () => {
        await stack.up();

        assert.equal(stack.read("record"), original.read("record"));
    });

    for (const [title, first, second] of [
        ["while the API answers", undefined, undefined],
        ["while that update restarts the API", undefined, "connection refused"],
        ["that began while the API was down", "connection refused", undefined],
    ] as const) {
        it(`yields to an update from another copy of the state ${title}, unless that is given up`, async () => {
            stack.simulate("error", first);
            await interrupt();
            const entry = `claim-${stack.read("lock")?.trim() ?? ""}`;
            stack.state = original.state;
            stack.simulate("error", second);

            await stack.refuses({}, new RegExp(`claimed serial 2.* add ${entry} to confirmDeletion`));

            await stack.up({ confirmDeletion: [entry] });
            assert.equal(record()["serial"], "2");
        });
    }

    for (const hasRecord of [true, false]) {
        it(`loses a race for a cluster ${hasRecord ? "with" : "without"} a record, and leaves no lock`, async () => {
            stack.simulate("rival", JSON.stringify({ ...record(), claim: "2-ff" }));
            stack.simulate("record", hasRecord ? stack.read("record") : undefined);

            await stack.refuses(flag, /claim-2-ff/, afterClaim);

            assert.deepEqual([record()["claim"], stack.read("lock")], ["2-ff", ""]);
        });
    }

    it("goes on if etcd is too full for the claim", async () => {
        stack.simulate("write-error", "Error from server: etcdserver: mvcc: database space exceeded");

        await stack.up(flag);

        assert.equal(record()["serial"], "2");
    });

    for (const [title, edit, saves] of [
        ["a restore", restore, true],
        ["a smaller etcd", { controlPlaneNodes: 1 }, true],
        ["replacing two of three members", { replace: ["control-plane-1", "control-plane-2"] }, true],
        ["replacing one of three members", { replace: ["control-plane-1"] }, false],
    ] as const) {
        it(`saves ${saves ? "a" : "no"} snapshot for ${title}`, async () => {
            const output = await outputOf(edit);

            assert.equal(output.includes(saved), saves);
            assert.equal(stack.read(saved), saves ? snapshot().toString() : undefined);
        });
    }

    it("stops if a running cluster gives no snapshot, unless that is confirmed", async () => {
        stack.simulate("snapshot-error", "0 MiB are free");

        await stack.refuses(restore, /control-plane-1: 0 MiB are free.* add without-snapshot@1 to/, afterClaim);

        assert.match(await outputOf({ confirmDeletion: ["without-snapshot@1"] }), /no snapshot of etcd could be saved/);
    });

    it("rescues a dead cluster without a claim or a snapshot", async () => {
        stack.simulate("ssh", "ssh: Connection timed out");

        assert.match(await outputOf(restore), /no snapshot of etcd could be saved/);
        assert.equal(record()["serial"], "2");
    });

    it("says that it repeats a restore, in a cluster without protection", async () => {
        assert.doesNotMatch(await outputOf(restore), /repeats/);
        await stack.up({ restoreFrom: undefined });

        assert.match(await outputOf(restore), /repeats an earlier request \(restore /);
    });
});
