import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import pLimit from "p-limit";
import { Rollout } from "../../../components/workers/rollout";
import { disrupted, type WorkerRecord } from "../../../components/workers/rolloutPlan";

const names = ["a", "b", "c", "d"];
const old = { join: "j", machine: "old", node: "old" };
const changed = { ...old, machine: "new" };
const relabeled = { ...old, node: "new" };
const allAt = (record: WorkerRecord) => new Map(names.map((name) => [name, record]));

interface Scenario {
    readonly maxUnavailable?: number;
    readonly slots?: number;
    readonly added?: readonly string[];
    readonly unjoined?: string;
    /** Calls are named like `prepare a`. */
    readonly failsAt?: string;
    readonly abortsAt?: string;
    readonly failingSave?: number;
}

describe("Rollout", () => {
    let records: Map<string, WorkerRecord>;

    beforeEach(() => {
        records = allAt(old);
    });

    it("neither runs nor saves anything for workers that are up to date", async () => {
        const { calls, error } = await rollOut(old, { failingSave: 1 });

        assert.deepEqual([calls, error], [[], ""]);
    });

    it("prepares all workers, then changes each after the previous one is back", async () => {
        const { calls, log } = await rollOut(changed);

        assert.deepEqual(calls, [
            ...names.map((name) => `prepare ${name}`),
            ...names.flatMap((name) => [`reconfigure ${name}`, `finish ${name}`]),
        ]);
        assert.deepEqual(log.slice(-2), ["d: updating", "d: up to date (4 of 4)"]);
        assert.deepEqual(records, allAt(changed));
    });

    for (const [maxUnavailable, slots, expected] of [
        [1, 32, 1],
        [3, 32, 3],
        [9, 32, 4],
        [3, 2, 2],
    ] as const) {
        it(`disrupts workers ${expected} at a time with maxUnavailable ${maxUnavailable} and ${slots} slots`, async () => {
            assert.equal((await rollOut(changed, { maxUnavailable, slots })).mostAway, expected);
            assert.deepEqual(records, allAt(changed));
        });
    }

    it("changes labels without contacting the machines", async () => {
        assert.deepEqual((await rollOut(relabeled)).calls, ["finish a", "finish b", "finish c", "finish d"]);
        assert.deepEqual(records, allAt(relabeled));
    });

    it("configures new workers in parallel, and leaves the others alone", async () => {
        const { reconfigured, mostAway } = await rollOut(old, { added: ["e", "f"] });

        assert.deepEqual([reconfigured, mostAway, records.get("f")], ["e f", 2, old]);
    });

    it("updates running workers one at a time if the records are missing", async () => {
        records.clear();

        const { reconfigured, mostAway } = await rollOut(old);

        assert.deepEqual([reconfigured, mostAway], ["a b c d", 1]);
    });

    it("deletes the records of removed workers", async () => {
        records.set("removed", old);

        await rollOut(old);

        assert.deepEqual(records, allAt(old));
    });

    it("starts with a worker that was left disrupted", async () => {
        records.set("c", { ...old, machine: disrupted });

        assert.equal((await rollOut(changed)).reconfigured, "c a b d");
    });

    for (const failsAt of ["reconfigure b", "finish b"]) {
        it(`stops when ${failsAt} fails, and resumes at that worker in the next rollout`, async () => {
            const { error, reconfigured } = await rollOut(changed, { failsAt });

            assert.equal(error, `b:\n${failsAt} failed\n\n1 updated; failed: b; not started: c, d`);
            assert.equal(reconfigured, "a b");
            assert.equal((await rollOut(changed, { failsAt })).reconfigured, "b");
            assert.equal((await rollOut(changed)).reconfigured, "b c d");
        });
    }

    it("finishes an update in progress when another worker fails", async () => {
        const { error } = await rollOut(changed, { maxUnavailable: 2, failsAt: "reconfigure a" });

        assert.match(error, /1 updated; failed: a; not started: c, d$/);
        assert.deepEqual(records.get("b"), changed);
    });

    for (const [title, scenario] of [
        ["is dead", { failsAt: "prepare b" }],
        ["has not joined", { unjoined: "b" }],
    ] as const) {
        it(`updates the others if a worker ${title}, and later only that one`, async () => {
            const { error, reconfigured } = await rollOut(changed, scenario);

            assert.match(error, /^b:\n.+\n\n3 updated; failed: b$/);
            assert.equal(reconfigured, "a c d");
            assert.equal((await rollOut(changed)).reconfigured, "b");
        });
    }

    it("updates the others if a new worker fails", async () => {
        assert.match((await rollOut(changed, { added: ["e"], failsAt: "finish e" })).error, /4 updated; failed: e$/);
    });

    for (const maxUnavailable of [1, 2]) {
        it(`counts a worker that died while disrupted against maxUnavailable ${maxUnavailable}`, async () => {
            records.set("c", { ...old, machine: disrupted });

            const { mostAway } = await rollOut(changed, { maxUnavailable, failsAt: "prepare c" });

            assert.equal(mostAway, maxUnavailable - 1);
        });
    }

    it("starts nothing after an abort", async () => {
        const { calls, error } = await rollOut(changed, { abortsAt: "reconfigure b" });

        assert.deepEqual([calls.at(-1), error], ["reconfigure b", "aborted"]);
    });

    for (const [abortsAt, expected] of [
        ["prepare a", "a b c d"],
        ["reconfigure b", "b a c d"],
        ["finish d", "d a b c"],
    ] as const) {
        it(`reverts a change that was interrupted at ${abortsAt}`, async () => {
            await rollOut(changed, { abortsAt });

            assert.equal((await rollOut(old)).reconfigured, expected);
            assert.deepEqual(records, allAt(old));
        });
    }

    it("reverts labels that may be half applied", async () => {
        await rollOut(relabeled, { failsAt: "finish b" });

        assert.ok((await rollOut(old)).calls.includes("finish b"));
    });

    for (const failingSave of [1, 2]) {
        it(`disrupts no worker if progress write ${failingSave} fails`, async () => {
            const { error, reconfigured } = await rollOut(changed, { failingSave });

            assert.match(error, /not saved/);
            assert.equal(reconfigured, "");
        });
    }

    /** Runs one rollout on `records`. Each script takes one turn of the event loop. */
    async function rollOut(desired: WorkerRecord, scenario: Scenario = {}) {
        const { maxUnavailable = 1, slots = 32, added = [] } = scenario;
        const stop = new AbortController();
        const calls: string[] = [];
        const log: string[] = [];
        let [away, mostAway, saves] = [0, 0, 0];
        const run = async (call: string, signal: AbortSignal): Promise<void> => {
            calls.push(call);
            away += Number(call.startsWith("reconfigure"));
            mostAway = Math.max(mostAway, away);
            await setImmediate();
            if (call === scenario.abortsAt) {
                stop.abort(new Error("aborted"));
            }
            signal.throwIfAborted();
            if (call === scenario.failsAt) {
                throw new Error(`${call} failed`);
            }
            away -= Number(call.startsWith("finish"));
        };
        const error = await new Rollout({
            workers: [...names, ...added].map((name) => ({
                name,
                desired: name === scenario.unjoined ? undefined : desired,
                isKnown: names.includes(name),
                scripts: {
                    prepare: (signal) => run(`prepare ${name}`, signal),
                    reconfigure: (signal) => run(`reconfigure ${name}`, signal),
                    finish: (signal) => run(`finish ${name}`, signal),
                },
            })),
            records: new Map(records),
            save: (changes) =>
                ++saves === scenario.failingSave ? Promise.reject(new Error("not saved")) : save(changes),
            signal: stop.signal,
            maxUnavailable,
            slots: pLimit(slots),
            log: (line) => log.push(line),
        })
            .run()
            .then(
                () => "",
                (failure: unknown) => (failure as Error).message,
            );
        const reconfigured = calls.flatMap((call) => /^reconfigure (.*)/.exec(call)?.[1] ?? []).join(" ");
        return { calls, log, mostAway, error, reconfigured };
    }

    async function save(changes: Readonly<Record<string, WorkerRecord | null>>): Promise<void> {
        await setImmediate();
        for (const [name, record] of Object.entries(changes)) {
            if (record === null) {
                records.delete(name);
            } else {
                records.set(name, record);
            }
        }
    }
});
