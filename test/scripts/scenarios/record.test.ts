import assert from "node:assert/strict";
import { carryOver, type Result, type Results, stateOf } from "../../../scripts/scenarios/record";
import { runPending } from "../../../scripts/scenarios/runPending";
import { affectsAllScenarios } from "../../../scripts/scenarios/scenarios";

const scenario = (name: string, cluster = name) => ({ name, cluster, tree: "now" });
const passed: Result = { passed: true, tree: "now", commit: "abc", date: "2026-01-01", tests: 1, minutes: 1 };

describe("the record of scenarios", () => {
    const states: [Results, string, string][] = [
        [{}, "not run", "not run"],
        [{ a: passed }, "passed", "passed"],
        [{ a: { ...passed, passed: false } }, "failed", "failed"],
        [{ a: { ...passed, passed: false, tree: "old" } }, "failed", "failed"],
        [{ a: { ...passed, reducedBy: "E2E_KILLS=0" } }, "partial", "partial"],
        [{ a: { ...passed, tree: "old" } }, "outdated", "unaffected"],
        [{ a: { ...passed, tree: "older", unaffected: { tree: "old", reasons: [] } } }, "outdated", "unaffected"],
    ];
    for (const [results, before, after] of states) {
        it(`turns "${before}" into "${after}" when passes are carried over`, () => {
            assert.equal(stateOf(scenario("a"), results), before);
            assert.equal(stateOf(scenario("a"), carryOver([scenario("a")], results, "a typo")), after);
        });
    }

    it("resumes a reduced run from full passes, and from passes with the same options", () => {
        const reduced = { ...scenario("a"), reducedBy: "E2E_KILLS=1" };

        assert.equal(stateOf(reduced, { a: passed }), "passed");
        assert.equal(stateOf(reduced, { a: { ...passed, reducedBy: "E2E_KILLS=1" } }), "passed");
        assert.equal(stateOf(reduced, { a: { ...passed, reducedBy: "E2E_KILLS=0" } }), "partial");
    });

    for (const [file, expected] of Object.entries({
        "components/node/join.sh": true,
        "package-lock.json": true,
        "test/e2e/support/cluster.ts": true,
        "test/support/keyPair.ts": true,
        "test/e2e/scenarios/dayTwo/app.ts": false,
        "test/e2e/results.json": false,
        "test/index.test.ts": false,
        "CHANGELOG.md": false,
    })) {
        it(`is ${expected ? "" : "not "}outdated by ${file}`, () => {
            assert.equal(affectsAllScenarios(file), expected);
        });
    }

    it("lets a run skip what has passed, share clusters, and continue after a failure", async () => {
        const results: Record<string, Result> = { done: passed };
        const runs: string[] = [];
        const run = (names: readonly string[]): Promise<void> => {
            runs.push(names.join(" "));
            for (const name of names.includes("bad") ? names.slice(0, names.indexOf("bad")) : names) {
                results[name] = passed;
            }
            return Promise.resolve();
        };

        const all = [
            scenario("done", "x"),
            scenario("a", "x"),
            scenario("own"),
            scenario("bad", "x"),
            scenario("b", "x"),
        ];
        await runPending(all, { run, results: () => results });

        assert.deepEqual(runs, ["a bad b", "own", "b"]);
    });
});
