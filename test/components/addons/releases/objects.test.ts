import assert from "node:assert/strict";
import { parseObjects } from "../../../../components/addons/releases/objects";

describe("parseObjects", () => {
    for (const [text, expected] of [
        ["yes", true],
        ["Off", false],
        ['"yes"', "yes"],
        ["0644", 420],
        ["", null],
        ["2024-01-02", "2024-01-02"],
        ["12:30", "12:30"],
        ["!!str 3", "3"],
        ["!!int 3", 3],
        ["[&a {b: 1}, {<<: *a, c: 2}]", [{ b: 1 }, { b: 1, c: 2 }]],
    ] as const) {
        it(`reads the value ${JSON.stringify(text)} as kubectl does`, () => {
            assert.deepEqual(
                parseObjects(`apiVersion: v1\nkind: A\nmetadata: {name: a}\nvalue: ${text}\n`)[0]?.["value"],
                expected,
            );
        });
    }

    it("reads a List whose template rendered no items", () => {
        assert.deepEqual(parseObjects("apiVersion: v1\nkind: List\nitems:\n"), []);
    });

    for (const text of ['password: "hunter2', "password: hunter2", "password: *hunter2", "password: |hunter2"]) {
        it(`refuses ${text} without quoting it`, () => {
            assert.throws(
                () => parseObjects(text),
                (error) => !String(error).includes("hunter2"),
            );
        });
    }
});
