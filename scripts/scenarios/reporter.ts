import { basename } from "node:path";
import { execaSync } from "execa";
import { type MochaOptions, reporters, type Runner } from "mocha";
import { reducedCoverage } from "./coverage";
import { readResults, recordFile, saveResults, withResult } from "./record";
import { readScenarios } from "./scenarios";

/** Extends Mocha's spec reporter to save each e2e scenario's result as soon as the scenario ends. */
export = class RecordingReporter extends reporters.Spec {
    private readonly scenarios = readScenarios();
    private readonly commit = currentCommit();
    private current = { name: "", started: 0, tests: 0, failures: 0 };

    constructor(runner: Runner, options: MochaOptions) {
        super(runner, options);
        runner.on("suite", ({ root, file = "" }) => {
            const name = basename(file, ".ts");
            if (!root && name !== this.current.name) {
                this.record();
                this.current = { name, started: Date.now(), tests: 0, failures: 0 };
            }
        });
        runner.on("pass", () => this.current.tests++);
        runner.on("fail", () => this.current.failures++);
        runner.on("pending", () => this.current.failures++);
        runner.on("end", () => {
            this.record();
        });
    }

    private record(): void {
        const { name, started, tests, failures } = this.current;
        const scenario = this.scenarios.find((each) => each.name === name);
        if (scenario === undefined) {
            return;
        }
        const { tree } = scenario;
        if (!readScenarios().some((each) => each.tree === tree)) {
            console.error(`the result of ${name} was not saved, because files changed during the run`);
            return;
        }
        const [date, minutes] = [new Date().toISOString().slice(0, 10), Math.round((Date.now() - started) / 60_000)];
        const result = { passed: tests > 0 && failures === 0, tree, commit: this.commit, date, tests, minutes };
        saveResults(
            withResult(readResults(), scenario, { ...result, ...reducedCoverage(process.env) }, this.scenarios),
        );
    }
};

function currentCommit(): string {
    const changes = execaSync("git", ["status", "--porcelain", "--", `:!${recordFile}`]).stdout;
    return execaSync("git", ["rev-parse", "--short", "HEAD"]).stdout + (changes === "" ? "" : "-dirty");
}
