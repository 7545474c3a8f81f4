import assert from "node:assert/strict";
import { formatRevisions, parseRevisions, type Revision } from "../../../components/workers/revisions";

describe("the text of revisions", () => {
    const one = { machine: "a", node: "b" };
    const cases: [string, Record<string, Revision>, string][] = [
        ["is empty without workers", {}, ""],
        ["has one line for equal workers", { "w-1": one, "w-2": one }, "machine=a node=b w-1 w-2\n"],
        [
            "has a line for each revision",
            { "w-1": one, "w-2": { ...one, node: "c" }, "w-3": one, "w-4": { ...one, machine: "d" } },
            "machine=a node=b w-1 w-3\nmachine=a node=c w-2\nmachine=d node=b w-4\n",
        ],
    ];
    for (const [title, revisions, text] of cases) {
        it(title, () => {
            assert.equal(formatRevisions(new Map(Object.entries(revisions))), text);
            assert.deepEqual(Object.fromEntries(parseRevisions(text)), revisions);
        });
    }

    it("has no workers if a preview hides it", () => {
        assert.equal(parseRevisions("[secret]").size, 0);
    });
});
