import assert from "node:assert/strict";
import { assertProblem } from "../../support/assertProblem";
import { configOf, problemsOf } from "../../support/configOf";

describe("the key rotation", () => {
    it("has a version and a phase", () => {
        const rotation = { version: 2, phase: "sign" };

        assert.deepEqual(configOf({ rotation }).rotation, rotation);
    });

    for (const [rotation, message] of [
        ["trust", /^rotation: .*map/],
        [{ phase: "trust" }, /version is missing/],
        [{ version: 2 }, /phase is missing/],
        [{ version: 1, phase: "finish" }, /1 is too low/],
        [{ version: 2.5, phase: "trust" }, /version: .*2\.5/],
        [{ version: 2, phase: "done" }, /phase: .*done/],
        [{ version: 2, phase: "trust", count: 1 }, /count/],
    ] as const) {
        it(`refuses ${JSON.stringify(rotation)}`, () => {
            assertProblem(problemsOf({ rotation }), message);
        });
    }
});
