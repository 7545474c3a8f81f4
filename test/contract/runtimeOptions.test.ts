import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { writeIn } from "../support/writeIn";
import { engineEnvironment } from "./support/engineEnvironment";
import { requireEngine } from "./support/requireEngine";

const program = 'exports.seen = `ts-node: ${".ts" in require.extensions}, stack frames: ${Error.stackTraceLimit}`;';

describe("the language host for Node", () => {
    let folder: string;
    let env: NodeJS.ProcessEnv;

    before(function () {
        requireEngine(this);
    });

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "runtime-options-"));
        env = { ...process.env, ...engineEnvironment(folder, []) };
        writeIn(folder, "package.json", "{}");
        writeIn(folder, "index.js", program);
        symlinkSync(join(packageRoot, "node_modules"), join(folder, "node_modules"));
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    for (const [title, runtime, expected] of [
        ["loads ts-node by default", "nodejs", /ts-node: true/],
        [
            "follows the runtime options in Pulumi.yaml",
            "{ name: nodejs, options: { typescript: false, nodeargs: --stack-trace-limit=7 } }",
            /ts-node: false, stack frames: 7/,
        ],
    ] as const) {
        it(title, () => {
            writeIn(folder, "Pulumi.yaml", `name: shop\nruntime: ${runtime}\n`);
            pulumi("stack", "init", "dev");

            assert.match(pulumi("preview"), expected);
        });
    }

    function pulumi(...args: string[]): string {
        const { status, stdout, stderr } = spawnSync("pulumi", args, { cwd: folder, env, encoding: "utf8" });
        assert.equal(status, 0, stdout + stderr);
        return stdout;
    }
});
