import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

const project = join(__dirname, "../..");
const script = join(project, "scripts/bootstrap.js");

describe("Node", () => {
    ["20.19.0", "20.20.2", "22.13.0", "24.0.0"].forEach((version) => {
        it(`${version} is accepted`, () => {
            assert.deepEqual(check(version), { status: 0, stderr: "" });
        });
    });

    ["8.17.0", "18.20.8", "20.18.3", "21.7.3", "22.12.0"].forEach((version) => {
        it(`${version} is refused, with a list of supported versions`, () => {
            assert.deepEqual(check(version), {
                status: 1,
                stderr: `you are running Node ${version}; this project needs Node 20.19 or a newer 20.x, or 22.13 or newer\n`,
            });
        });
    });

    it("is checked first by every npm script", () => {
        const text = readFileSync(join(project, "package.json"), "utf8");
        const { scripts } = JSON.parse(text) as { scripts: Record<string, string> };

        const others = Object.entries(scripts).filter(
            ([, line]) => !/^node (scripts\/bootstrap|cli\/bin)\.js /.test(line),
        );

        assert.deepEqual(others, []);
    });

    /** Runs the script with a faked Node version. */
    function check(version: string) {
        const program = `Object.defineProperty(process, "versions", { value: { node: "${version}" } }); require(process.argv[1])`;
        const { status, stderr } = spawnSync(process.execPath, ["--eval", program, script], {
            encoding: "utf8",
            env: {},
        });
        return { status, stderr };
    }
});
