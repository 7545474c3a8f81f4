import assert from "node:assert/strict";
import { junitOf, summaryOf } from "../../../../cli/commands/conformance/report";
import { result } from "./result";

describe("the report of conformance", () => {
    const specs = [result("a"), result("b")];

    for (const [title, results, isPassed, text] of [
        ["a run in which all specs passed", specs, true, "2 of 2 specs passed, 0 failed, 0 not run"],
        ["specs that have not run", [result("a"), result("other")], false, "1 of 2 specs passed, 0 failed, 1 not run"],
        ["a failure", [result("a", "why\nmore")], false, "FAILED a\n    why\n0 of 2 specs passed, 1 failed, 1 not run"],
        [
            "a spec that passed on a retry",
            [result("a", "why"), ...specs],
            true,
            "FAILED BEFORE a\n    why\n2 of 2 specs passed, 0 failed, 0 not run",
        ],
    ] as const) {
        it(`summarizes ${title}`, () => {
            assert.deepEqual(summaryOf(specs, results), { text, isPassed });
        });
    }

    it("escapes failure messages in JUnit XML", () => {
        const xml = junitOf(specs, [result("a", '<"&\u001b>')]);

        assert.match(xml, /tests="2" errors="0" failures="1" skipped="1"/);
        assert.match(xml, /name="\[It\] a" .*status="failed".*>&#60;&#34;&#38;&#62;<\/failure>/);
        assert.match(xml, /name="\[It\] b" .*status="skipped".*<skipped\/>/);
    });
});
