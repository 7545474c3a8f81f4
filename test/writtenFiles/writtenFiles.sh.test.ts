import assert from "node:assert/strict";
import { basename } from "node:path";
import { optionalParts, scriptFiles, scriptText } from "../support/programScripts";
import { exempt } from "./cases";
import { observe, observedScripts } from "./observe";
import { conflict, readSnapshots, recordCommand, type Snapshot } from "./snapshot";

describe("the files that scripts write on machines", () => {
    const recorded = readSnapshots();

    for (const name of observedScripts()) {
        it(`are those recorded for the revision of ${name}.sh`, () => {
            const seen = observe(name);
            const problem = conflict(name, recorded[name], seen);

            assert.ok(problem === undefined, problem);
            assert.deepEqual(seen, recorded[name], `${name}.sh has a new revision or case; run \`${recordCommand}\``);
        });
    }

    it("are recorded for every script that writes some, unless it is exempt", () => {
        const writers = scriptFiles()
            .filter(([file = "", ...parts]) => [file, ...parts, ...(optionalParts[file] ?? [])].some(writesFiles))
            .map(([file = ""]) => basename(file, ".sh"));

        assert.deepEqual(
            [...new Set(writers)].filter((name) => !observedScripts().includes(name)).sort(),
            Object.keys(exempt).sort(),
            "each script that writes files needs either a case or an exemption in test/writtenFiles/cases.ts",
        );
    });
});

describe("conflict", () => {
    const unit = { "/etc/unit": "644 a" };
    const recorded: Snapshot = { revision: 2, cases: { worker: unit } };

    for (const [title, revision, cases, expected] of [
        ["the same files", 2, { worker: unit }, /^none$/],
        ["a new case", 2, { worker: unit, other: { "/etc/other": "644 b" } }, /^none$/],
        ["changed files with a raised revision", 3, { worker: {} }, /^none$/],
        ["a changed file", 2, { worker: { "/etc/unit": "600 a" } }, /\/etc\/unit\n.*Revision: 3.*node\/settle\.sh/],
        ["a further file", 2, { worker: { ...unit, "/etc/new": "644 b" } }, /:\n {2}\/etc\/new\nPut/],
        ["a file that is no longer written", 2, { worker: {} }, /\/etc\/unit/],
        ["a lowered revision", 1, { worker: unit }, /revision 1, but 2/],
    ] as const) {
        it(`${expected.test("none") ? "accepts" : "refuses"} ${title}`, () => {
            assert.match(conflict("settle", recorded, { revision, cases }) ?? "none", expected);
        });
    }
});

function writesFiles(file: string): boolean {
    return /\b(ensure|update|put)_file\b/.test(scriptText(file));
}
