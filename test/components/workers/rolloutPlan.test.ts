import assert from "node:assert/strict";
import { actionFor, disrupted, pending } from "../../../components/workers/rolloutPlan";

describe("actionFor", () => {
    const desired = { join: "j", machine: "m", node: "n" };

    for (const [title, difference, ifKnown, ifNew] of [
        ["no record", undefined, "update", "add"],
        ["the record of an earlier join", { join: "old" }, "update", "add"],
        ["the desired record", {}, "none", "none"],
        ["other labels", { node: "old" }, "label", "label"],
        ["unfinished labels", { node: pending }, "label", "label"],
        ["other settings", { machine: "old" }, "update", "update"],
        ["other settings and labels", { machine: "old", node: "old" }, "update", "update"],
        ["a prepared change", { machine: pending }, "update", "update"],
        ["an interrupted change", { machine: disrupted }, "resume", "resume"],
    ] as const) {
        it(`with ${title} is ${ifKnown} for a known worker and ${ifNew} for a new one`, () => {
            const recorded = difference && { ...desired, ...difference };

            assert.equal(actionFor(desired, recorded, true), ifKnown);
            assert.equal(actionFor(desired, recorded, false), ifNew);
        });
    }
});
