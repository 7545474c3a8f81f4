import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type PartsArgs, runParts } from "../../../../cli/commands/conformance/parts";
import { result } from "./result";

describe("conformance in parts", () => {
    const serial = { ...result("c"), isSerial: true };
    const specs = [result("a"), result("b"), serial];
    let folder: string;
    let controller: AbortController;
    const runBy = (run: PartsArgs["run"]) => runParts({ folder, specs, run, signal: controller.signal });

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "conformance-"));
        controller = new AbortController();
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("resumes after a crash with the specs that failed or did not run", async () => {
        const first = [result("a"), result("b", "why")];
        const dying = runBy((part) =>
            part.includes(serial) ? Promise.reject(new Error("dead")) : Promise.resolve(first),
        );
        await assert.rejects(dying, /dead/);

        const results = await runBy((part) => Promise.resolve([...part]));

        assert.deepEqual(results, [...first, result("b"), serial]);
        assert.match(readFileSync(join(folder, "junit_01.xml"), "utf8"), /failures="0" skipped="0"/);
    });

    it("starts no further part after Ctrl-C", async () => {
        const results = await runBy((part) => {
            controller.abort();
            return Promise.resolve(part.slice(0, 1));
        });

        assert.deepEqual(results, [result("a")]);
    });
});
