import assert from "node:assert/strict";
import { readSizesFlags } from "./sizesFlags";
import { SizesTable } from "./sizesTable";

describe("the benchmark of sizes", () => {
    it("prints a ratio only to the same figure at the same size", () => {
        const lines: string[] = [];
        const table = new SizesTable((line) => lines.push(line));

        table.reporter(3, "old")("state", 5, "MB");
        table.reporter(3, "new")("state", 1.24, "MB");
        table.reporter(3, "new")("writes", 7);
        table.reporter(30, "new")("state", 2, "MB");

        assert.deepEqual(lines.slice(1), [
            "| 3 | old | state | 5 MB |  |",
            "| 3 | new | state | 1.2 MB | 0.25 |",
            "| 3 | new | writes | 7 |  |",
            "| 30 | new | state | 2 MB |  |",
        ]);
    });

    for (const [flags, message] of [
        ["--sizes 3,many", /--sizes is 3,many; it must/],
        ["--sizes 3 --rounds 0", /--rounds is 0; it must/],
    ] as const) {
        it(`refuses ${flags}`, () => {
            assert.throws(() => readSizesFlags(flags.split(" ")), message);
        });
    }
});
