import assert from "node:assert/strict";
import { type Change, summary } from "./summary";

describe("the summary of changes", () => {
    it("has a row for each kind, with every run, and the medians of its phases", () => {
        const run = { what: "flag", calls: 100, failed: 0, longestGapSeconds: 0.3 };
        const changes: Change[] = [
            { ...run, seconds: 30, phases: [["rare", 9]] },
            { ...run, what: "replace", seconds: 5, phases: [["join", 4]] },
            { ...run, seconds: 10, failed: 2, longestGapSeconds: 1.2, phases: [["start", 7]] },
            { ...run, seconds: 11, phases: [["start", 8]] },
        ];

        assert.deepEqual(summary(changes).split("\n").slice(2), [
            "| flag | 11.0 s | 30.0 s, 10.0 s, 11.0 s | 2 of 300 | 0, 2, 0 | 1.2 s |",
            "| replace | 5.0 s | 5.0 s | 0 of 100 | 0 | 0.3 s |",
            "",
            "flag:",
            "- 7 s start",
            "",
            "replace:",
            "- 4 s join",
        ]);
    });
});
