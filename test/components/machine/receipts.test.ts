import assert from "node:assert/strict";
import { isReceiptFor } from "../../../components/machine/receipts";

describe("isReceiptFor", () => {
    const desired = { stdin: "current", triggers: ["machine"] };

    for (const [title, receipt, expected] of [
        ["a run without output", { ...desired, stdout: "" }, true],
        ["an echo of the inputs", desired, false],
        ["an echo with an unknown stdout", { ...desired, stdout: { __pulumiUnknown: true } }, false],
        ["a run with older values", { ...desired, stdin: "older", stdout: "" }, false],
        ["a run on another machine", { ...desired, triggers: ["older"], stdout: "" }, false],
    ] as const) {
        it(`${expected ? "accepts" : "rejects"} ${title}`, () => {
            assert.equal(isReceiptFor(desired, receipt), expected);
        });
    }
});
