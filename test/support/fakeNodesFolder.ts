import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

let folder = "";

/** The temporary folder for this process's fake nodes. */
export function fakeNodesFolder(): string {
    if (folder === "") {
        folder = mkdtempSync(join(tmpdir(), "fake-nodes-"));
    }
    return folder;
}

function remove(): void {
    if (folder !== "") {
        rmSync(folder, { recursive: true, force: true });
        folder = "";
    }
}

process.once("exit", remove);

/** Mocha kills its parallel workers before their exit handlers run, so clean up after each file. */
export const mochaHooks = { afterAll: remove };
