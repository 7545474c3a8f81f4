import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readScript } from "../../../../components/machine/script";

describe("clip-errors.sh", () => {
    const run = (script: string) => {
        const parts = ["prelude", "clip-errors"].map((name) => readScript(`components/machine/parts/${name}.sh`));
        const input = ["NODE=a", ...parts, script].join("\n");
        return spawnSync("timeout", ["60", "bash", "--norc", "-s"], { input, encoding: "utf8" });
    };

    it("shortens a long line, even within a character, and keeps the exit code", () => {
        const { status, stderr } = run(`echo ${"é".repeat(40_000)} >&2; exit 3`);

        assert.deepEqual([status, stderr], [3, `${"é".repeat(1999)} [...]\n`]);
    });

    it("drops only invalid bytes", () => {
        assert.equal(run(String.raw`printf 'é\377日\355\240\200😀\n' >&2`).stderr, "é日😀\n");
    });

    it("passes on the report of a timeout", () => {
        assert.match(run("sleep 1; kill $PPID; sleep 30").stderr, /FAILED {2}a/);
    });
});
