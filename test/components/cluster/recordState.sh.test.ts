import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { programScript } from "../../support/programScripts";
import { createSimulatedCluster, runOnSimulatedCluster } from "../../support/simulatedCluster";

const values = {
    NODE: "admin",
    KUBECONFIG_TEXT: "k",
    SERIAL: 2,
    DIGEST: "d",
    CLAIMS: ["1-aa", "2-bb"],
    MANIFEST: '{"data":{}}',
};

describe("record-state.sh", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "record-state-"));
        createSimulatedCluster(folder);
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    for (const [title, action, record, lock, refusal] of [
        ["a later serial", "update", { serial: "3" }, "", /outdated copy/],
        ["another digest", "update", { serial: "2", digest: "e" }, "", /another configuration for serial 2/],
        ["a destroy with another digest", "delete", { serial: "2", digest: "e" }, "", /another configuration/],
        ["another claim", "update", { serial: "1", claim: "2-cc" }, "", /claim 2-cc/],
        ["another claim on the machine", "update", { serial: "1", claim: "1-aa" }, "2-cc", /claim 2-cc/],
    ] as const) {
        it(`refuses ${title}`, () => {
            assert.throws(() => run(action, record, lock), refusal);

            assert.deepEqual(JSON.parse(readFileSync(join(folder, "record"), "utf8")), record);
        });
    }

    it("allows a destroy after a failed update", () => {
        assert.doesNotThrow(() => run("delete", { serial: "2", digest: "d", claim: "3-cc" }, "3-cc"));
    });

    function run(action: string, record: object, lock: string): string {
        writeFileSync(join(folder, "record"), JSON.stringify(record));
        writeFileSync(join(folder, "lock"), lock);
        const stdin = gzipSync(`REMOTE_SCRIPT='${programScript("record-state").pack(values)}'`).toString("base64");
        return runOnSimulatedCluster(folder, stdin, action);
    }
});
