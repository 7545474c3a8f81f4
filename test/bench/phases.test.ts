import assert from "node:assert/strict";
import { secondsOfPhases, type TimedEvent } from "./phases";

const urnOf = (node: string): string => `command:remote:Command::${node}-settle`;
const says = (timestamp: number, node: string, message: string): TimedEvent => ({
    timestamp,
    diagnosticEvent: { urn: urnOf(node), message },
});
const ends = (timestamp: number, node: string): TimedEvent => ({
    timestamp,
    resOutputsEvent: { metadata: { urn: urnOf(node) } },
});

describe("secondsOfPhases", () => {
    it("times a phase until its step's next phase or end, and sums over all machines", () => {
        const events = [
            says(0, "a", "<{%reset%}>a: ending\n<{%reset%}>"),
            says(1, "b", "b: starting\n"),
            says(2, "a", "words of a program"),
            says(4, "a", "a: starting\n"),
            ends(6, "b"),
            ends(7, "a"),
        ];

        assert.deepEqual(secondsOfPhases(events), [
            ["starting", 8],
            ["ending", 4],
        ]);
    });
});
