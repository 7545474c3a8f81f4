import assert from "node:assert/strict";
import { overlap, type Span } from "./spans";

describe("overlap", () => {
    const span = { from: 1000, to: 2000 };
    const cases: { title: string; others: Span[]; milliseconds: number }[] = [
        { title: "there is no other span", others: [], milliseconds: 0 },
        { title: "another span ends before the span starts", others: [{ from: 500, to: 999 }], milliseconds: 0 },
        { title: "another span starts after the span ends", others: [{ from: 2001, to: 3000 }], milliseconds: 0 },
        { title: "another span covers the start", others: [{ from: 500, to: 1100 }], milliseconds: 100 },
        { title: "another span covers the end", others: [{ from: 1800, to: 3000 }], milliseconds: 200 },
        { title: "another span contains the span", others: [{ from: 0, to: 9000 }], milliseconds: 1000 },
        {
            title: "the span contains two others",
            others: [
                { from: 1100, to: 1200 },
                { from: 1500, to: 1600 },
            ],
            milliseconds: 200,
        },
    ];

    cases.forEach(({ title, others, milliseconds }) => {
        it(`is ${milliseconds} ms when ${title}`, () => {
            assert.equal(overlap(span, others), milliseconds);
        });
    });
});
