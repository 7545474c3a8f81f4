import assert from "node:assert/strict";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const flag = { apiServerExtraArgs: { "max-requests-inflight": "500" } };

describe("one API server flag on 3 control planes and 2 workers", function () {
    this.timeout(0);
    let stack: StandInStack;

    before(function () {
        requireEngine(this);
    });

    describe("under the real engine", () => {
        before(() => {
            stack = new StandInStack();
            stack.honorReplaceOnChanges();
            stack.up({});
        });

        after(() => {
            stack.remove();
        });

        for (const [limit, ...flags] of [[138], [64, "--suppress-outputs"]] as const) {
            it(`takes at most ${limit} lines of ${["preview --diff", ...flags].join(" ")}`, () => {
                // The number of progress lines depends on the speed of the computer.
                const diff = stack.diff(flag, ...flags).replaceAll(/^@ previewing .*\n/gm, "");

                assert.equal(diff.match(/^ *\+ +- name: max-requests-inflight$/gm)?.length, 1, diff);
                assert.match(diff, /\+-6 to replace/);
                assert.ok(diff.trimEnd().split("\n").length <= limit, diff);
            });
        }

        it("reruns settle and membership when it is reverted after a failure @ci", () => {
            stack.upAndFail(flag, "make Command control-plane-1-settle");

            stack.up({});

            assert.deepEqual(
                stack.log().filter((line) => line.startsWith("make ")),
                ["control-plane-1-settle", "control-plane-1-membership"].map((name) => `make Command ${name}`),
            );
        });
    });
});
