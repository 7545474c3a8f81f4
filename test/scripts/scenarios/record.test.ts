import assert from "node:assert/strict";
import { pendingGroups, type Result, type Results, stateOf, withResult } from "../../../scripts/scenarios/record";
import { reportOf } from "../../../scripts/scenarios/report";
import { runPending } from "../../../scripts/scenarios/runPending";
import { affectsAllScenarios, type Scenario } from "../../../scripts/scenarios/scenarios";

const scenario = (name: string, group = "g"): Scenario => ({ name, group, tree: "now" });
const passed: Result = { passed: true, tree: "now", commit: "abc", date: "2026-01-01", tests: 1, minutes: 1 };
const record = (scenarios: Record<string, Result>): Results => ({ g: { scenarios } });

describe("the record of scenarios", () => {
    const states: [Record<string, Result>, string][] = [
        [{}, "not run"],
        [{ a: passed }, "passed"],
        [{ a: { ...passed, passed: false } }, "failed"],
        [{ a: { ...passed, reducedBy: "E2E_KILLS=0" } }, "partial"],
        [{ a: { ...passed, tree: "old" } }, "outdated"],
    ];
    for (const [results, state] of states) {
        it(`${state === "passed" ? "allows" : "blocks"} a release if a scenario's state is "${state}"`, () => {
            assert.equal(stateOf(scenario("a"), record(results)), state);
            assert.deepEqual(pendingGroups([scenario("a")], record(results)), state === "passed" ? [] : ["g"]);
        });
    }

    it("resumes a reduced run from full passes, and from passes with the same options", () => {
        const reduced = { ...scenario("a"), reducedBy: "E2E_KILLS=1" };

        assert.equal(stateOf(reduced, record({ a: passed })), "passed");
        assert.equal(stateOf(reduced, record({ a: { ...passed, reducedBy: "E2E_KILLS=1" } })), "passed");
        assert.equal(stateOf(reduced, record({ a: { ...passed, reducedBy: "E2E_KILLS=0" } })), "partial");
    });

    const lastPass = { commit: "earlier", date: "2025-01-01" };
    const additions: [string, Partial<Result>, Partial<Result>, string][] = [
        ["the last scenario passes", {}, {}, "new"],
        ["the last scenario fails", {}, { passed: false }, "earlier"],
        ["the last scenario skips tests", {}, { reducedBy: "E2E_KILLS=0" }, "earlier"],
        ["another scenario has failed", { passed: false }, {}, "earlier"],
        ["another scenario passed on an older source", { tree: "old" }, {}, "earlier"],
    ];
    for (const [title, first, second, commit] of additions) {
        it(`names the ${commit} commit as a group's last pass when ${title}`, () => {
            const before = { g: { lastPass, scenarios: { a: { ...passed, ...first } } }, other: { scenarios: {} } };
            const all = [scenario("a"), scenario("b"), scenario("c", "other")];

            const after = withResult(before, scenario("b"), { ...passed, commit: "new", ...second }, all);

            assert.equal(after["g"]?.lastPass?.commit, commit);
            assert.deepEqual(Object.keys(after["g"].scenarios), ["a", "b"]);
            assert.deepEqual(after["other"], before.other);
        });
    }

    it("is listed by group, with the commit of the last pass", () => {
        const results = { g: { lastPass, scenarios: { a: { ...passed, tree: "old" } } } };

        const report = reportOf([scenario("a"), scenario("b", "other")], results).join("\n");

        assert.match(report, /^g: .*earlier.*\n +a +outdated .*\nother: no pass.*\n +b +not run\n2 of 2 /);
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
        const groups = { g: [["done", "a", "bad", "b", "c"], ["own"]] };
        const all = groups.g.flat().map((name) => scenario(name));

        await runPending(all, { run, results: () => record(results) }, groups);

        assert.deepEqual(runs, ["a bad b c", "b c", "own"]);
    });
});
