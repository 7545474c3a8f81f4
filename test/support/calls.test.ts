import assert from "node:assert/strict";
import { type Call, firstFailures, sumOf } from "./calls";

const answered = (at: number): Call => ({ began: at, at, isAnswered: true });
const failed = (at: number): Call => ({ began: at - 400, at, isAnswered: false });

describe("sumOf", () => {
    const cases: { title: string; callers: Call[][]; expected: ReturnType<typeof sumOf> }[] = [
        {
            title: "there are no callers",
            callers: [],
            expected: { all: 0, failed: 0, lastFailure: undefined, longestGap: { from: 0, to: 0 } },
        },
        {
            title: "a call fails between two that are answered",
            callers: [[answered(100), answered(300), failed(1400), answered(1500), answered(1700)]],
            expected: { all: 5, failed: 1, lastFailure: 1000, longestGap: { from: 300, to: 1500 } },
        },
        {
            title: "the last calls fail",
            callers: [[answered(100), failed(1200), failed(2300)]],
            expected: { all: 3, failed: 2, lastFailure: 1900, longestGap: { from: 100, to: 2300 } },
        },
        {
            title: "one caller has answers while another one has none",
            callers: [
                [answered(0), answered(500), answered(1000)],
                [answered(0), failed(500), answered(1000)],
            ],
            expected: { all: 6, failed: 1, lastFailure: 100, longestGap: { from: 0, to: 1000 } },
        },
    ];

    cases.forEach(({ title, callers, expected }) => {
        it(`reports the failures and the longest gap between any caller's responses when ${title}`, () => {
            assert.deepEqual(sumOf(callers), expected);
        });
    });
});

describe("firstFailures", () => {
    it("lists the three earliest failures across callers, with their times of day", () => {
        const callers = new Map([
            ["worker-1", [answered(100), failed(1400), failed(62_000), failed(63_000)]],
            ["worker-2", [failed(2500), answered(2700)]],
        ]);

        assert.deepEqual(firstFailures(callers, Date.parse("2026-01-01T10:00:00Z")), [
            "worker-1 at 10:00:01.4",
            "worker-2 at 10:00:02.5",
            "worker-1 at 10:01:02.0",
        ]);
    });
});
