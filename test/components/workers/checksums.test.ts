import assert from "node:assert/strict";
import { formatChecksums, parseChecksums, type WorkerChecksums } from "../../../components/workers/checksums";

describe("the text of checksums", () => {
    const one = { machine: "a", node: "b" };
    const cases: [string, Record<string, WorkerChecksums>, string][] = [
        ["is empty without workers", {}, ""],
        ["has one line for equal workers", { "w-1": one, "w-2": one }, "machine=a node=b w-1 w-2\n"],
        [
            "has a line for each revision",
            { "w-1": one, "w-2": { ...one, node: "c" }, "w-3": one, "w-4": { ...one, machine: "d" } },
            "machine=a node=b w-1 w-3\nmachine=a node=c w-2\nmachine=d node=b w-4\n",
        ],
    ];
    for (const [title, checksums, text] of cases) {
        it(title, () => {
            assert.equal(formatChecksums(new Map(Object.entries(checksums))), text);
            assert.deepEqual(Object.fromEntries(parseChecksums(text)), checksums);
        });
    }

    it("has no workers if a preview hides it", () => {
        assert.equal(parseChecksums("[secret]").size, 0);
    });
});
