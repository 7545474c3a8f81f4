import assert from "node:assert/strict";
import { focusOf, partsLeft, resultsIn } from "../../../../cli/commands/conformance/specs";
import { result } from "./result";

describe("results in Ginkgo's report", () => {
    const spec = {
        ContainerHierarchyTexts: ["[sig-a] A", ""],
        LeafNodeText: "works",
        LeafNodeType: "It",
        RunTime: 1e9,
    };
    const name = "[sig-a] A works";
    const Failure = { Message: "why" };

    for (const [title, fields, expected] of [
        ["a spec that passed", { State: "passed" }, [result(name)]],
        ["a spec that failed", { State: "failed", Failure }, [result(name, "failed: why")]],
        ["a spec that skipped itself", { State: "skipped", Failure }, [result(name, "skipped: why")]],
        ["a spec outside the focus", { State: "skipped" }, []],
        ["an interrupted spec", { State: "interrupted", Failure }, []],
        ["the suite's set-up", { State: "passed", LeafNodeType: "SynchronizedBeforeSuite" }, []],
        [
            "a serial spec",
            { State: "passed", ContainerHierarchyTexts: null, LeafNodeText: "a [Serial]" },
            [{ ...result("a [Serial]"), isSerial: true }],
        ],
    ] as const) {
        it(`are read for ${title}`, () => {
            assert.deepEqual(resultsIn(JSON.stringify([{ SpecReports: [{ ...spec, ...fields }] }])), expected);
        });
    }
});

describe("parts of the suite", () => {
    it("contain each spec once, with serial specs in separate parts at the end", () => {
        const specs = Array.from({ length: 214 }, (_, index) => ({ ...result(`s${index}`), isSerial: index < 12 }));

        const parts = partsLeft(specs, []);

        assert.deepEqual(new Set(parts.flat()), new Set(specs));
        assert.deepEqual(
            parts.map((part) => `${part.filter(({ isSerial }) => isSerial).length} of ${part.length}`),
            ["0 of 101", "0 of 101", "6 of 6", "6 of 6"],
        );
    });

    it("select specs by their regex-escaped names", () => {
        const focus = new RegExp(focusOf(result("[sig-a] (root,0644) a.b")));

        assert.match("suite [sig-a] (root,0644) a.b", focus);
        assert.doesNotMatch("suite [sig-a] (root,0644) axb", focus);
        assert.doesNotMatch("suite [sig-a] (root,0644) a.b too", focus);
    });
});
