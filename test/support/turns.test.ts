import assert from "node:assert/strict";
import type { Step } from "../e2e/support/events";
import { outOfTurn } from "./turns";

const step = (op: string, name: string, [began, ended]: [number, number]): Step => ({
    op,
    name,
    type: "",
    began,
    ended,
});
const settled = (machine: string, span: [number, number]): Step =>
    step("create-replacement", `${machine}-settle`, span);
const replaced = (machine: string, [left, joining]: [number, number]): Step[] => [
    step("delete-replaced", `${machine}-admit`, [0, left]),
    step("create-replacement", `${machine}-join`, [joining, joining + 5]),
];

describe("the check that machines change one at a time", () => {
    const cases: [string, Step[], string[]][] = [
        ["accepts consecutive restarts", [settled("b", [1, 2]), step("update", "a-settle", [3, 4])], []],
        ["reports overlapping restarts", [settled("a", [1, 3]), settled("b", [2, 4])], ["b overlaps a"]],
        ["reports a machine without steps", [settled("a", [1, 2])], ["b did not change"]],
        [
            "accepts a removal that waits for the previous join",
            [...replaced("a", [1, 2]), ...replaced("b", [3, 4])],
            [],
        ],
        [
            "reports two members that are gone at once",
            [...replaced("a", [1, 3]), ...replaced("b", [2, 4])],
            ["b overlaps a"],
        ],
    ];
    for (const [title, steps, expected] of cases) {
        it(title, () => {
            assert.deepEqual(outOfTurn(steps, ["a", "b"]), expected);
        });
    }
});
