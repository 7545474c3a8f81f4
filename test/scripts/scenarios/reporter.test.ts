import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { recordFile, type Results } from "../../../scripts/scenarios/record";
import { writeIn } from "../../support/writeIn";

const passes = 'it("a", () => {});';

describe("the reporter of scenarios", () => {
    for (const [title, body, expected] of [
        ["a pass", passes, true],
        ["a failed cleanup", `${passes} after(() => { throw new Error("no"); });`, false],
        ["a skipped test", `${passes} it.skip("b", () => {});`, false],
        ["a kill", 'it("a", () => { process.kill(process.pid, "SIGKILL"); });', undefined],
        ["an edit of the source", 'it("a", () => require("fs").writeFileSync("index.ts", ""));', undefined],
    ] as const) {
        it(`keeps the first scenario's pass, and records ${String(expected)} for ${title} in the second`, () => {
            const cwd = mkdtempSync(join(tmpdir(), "scenarios-"));
            writeIn(cwd, "test/e2e/scenarios/dayTwo/ownProgram.ts", `describe("first", () => { ${passes} });`);
            writeIn(cwd, "test/e2e/scenarios/dayTwo/repair.ts", `describe("second", () => { ${body} });`);
            const commit = "git init; git -c user.name=A -c user.email=a@example.com commit --allow-empty -m A";
            spawnSync("bash", ["-c", commit], { cwd });
            const mocha = ["--import", require.resolve("tsx"), require.resolve("mocha/bin/mocha.js")];
            const reporter = require.resolve("../../../scripts/scenarios/reporter.ts");

            spawnSync(process.execPath, [...mocha, "--reporter", reporter, "--sort", "test/**/*.ts"], { cwd });

            const results = JSON.parse(readFileSync(join(cwd, recordFile), "utf8")) as Results;
            rmSync(cwd, { recursive: true });
            const { scenarios, lastPass } = results["component"] ?? assert.fail("the group has no record");
            assert.deepEqual([scenarios["ownProgram"]?.passed, scenarios["repair"]?.passed], [true, expected]);
            assert.equal(lastPass?.commit, expected === true ? scenarios["repair"]?.commit : undefined);
        });
    }
});
