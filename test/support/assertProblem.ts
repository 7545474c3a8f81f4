import assert from "node:assert/strict";

/** Asserts that there is exactly one problem, which matches; or none, if none is expected. */
export function assertProblem(problems: readonly string[], expected?: RegExp): void {
    assert.match(problems.join("\n"), expected ?? /^$/);
    assert.deepEqual(problems.slice(1), []);
}
