import assert from "node:assert/strict";
import { namesInShort } from "../../../cli/review/names";

describe("namesInShort returns", () => {
    const cases: { title: string; names: string[]; expected: string }[] = [
        { title: "an empty string for no names", names: [], expected: "" },
        { title: "a single name", names: ["worker-1"], expected: "worker-1" },
        { title: "both of two names", names: ["worker-1", "worker-2"], expected: "worker-1, worker-2" },
        {
            title: "a range for consecutive names",
            names: ["worker-8", "worker-9", "worker-10"],
            expected: "worker-8 to worker-10",
        },
        {
            title: "ranges within a pool only, and other names separately",
            names: ["a-1", "a-2", "a-3", "a-5", "b-6", "load-balancer"],
            expected: "a-1 to a-3, a-5, b-6, load-balancer",
        },
    ];
    cases.forEach(({ title, names, expected }) => {
        it(title, () => {
            assert.equal(namesInShort(names), expected);
        });
    });
});
