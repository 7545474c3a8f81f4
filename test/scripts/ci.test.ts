import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";

describe(".ci/run", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        for (const file of [".ci/run", "test/e2e/scenarios/dayTwo/lifeCycle.ts"]) {
            folder.write(file, readFileSync(join(packageRoot, file), "utf8"));
        }
        folder.stub("node", "");
    });

    afterEach(() => {
        folder.remove();
    });

    it("ends with the time of each part and the sum of their tests", () => {
        folder.stub("npm", "case $* in test | *:commands) printf '  4 passing (1s)\\n  1 pending\\n' ;; esac");

        const { status, stdout } = folder.bash("bash .ci/run");

        const [table = "", totals] = stdout.split("\n\n").slice(-2);
        const parts = folder.calls("").length;
        assert.equal(status, 0);
        assert.match(table, new RegExp(`^(.* \\d+ min \\d\\d s {2}ok\n){${parts}}total +\\d+ min \\d\\d s$`));
        assert.equal(totals, "2 skipped\n8 passed, 0 failed\n");
    });

    it("gets the version that lifeCycle upgrades from in a part of its own", () => {
        folder.stub("npm", "");

        folder.bash("bash .ci/run");

        assert.match(folder.calls("node cli/bin.js prepare --kubernetes ").join(), /^1\.\d+\.\d+$/);
    });

    for (const [what, output, last] of [
        ["failing tests", "  3 passing\\n  2 failing\\n  the cause", "3 passed, 2 failed"],
        ["a part that fails without a test", "the cause", "0 passed, 1 failed"],
    ] as const) {
        it(`continues after ${what}, repeats the cause, and fails`, () => {
            folder.stub("npm", `[[ $* != test ]] || { printf '${output}\\n'; exit 1; }`);

            const { status, stdout } = folder.bash("bash .ci/run");

            assert.equal(status, 1);
            assert.equal(folder.calls("npm ").at(-1), "stop");
            assert.match(stdout, /^== FAILED: npm test\n[^=]*the cause[^=]*^npm test .* FAILED$/m);
            assert.ok(stdout.endsWith(`\n${last}\n`), stdout);
        });
    }
});
