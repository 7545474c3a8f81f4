import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeIn } from "../support/writeIn";

const script = join(__dirname, "..", "..", "offline", "align-modules.sh");

function check(path: string) {
    const { status, stdout, stderr } = spawnSync(path, ["--check"], { encoding: "utf8" });
    return { status, stdout, stderr };
}

describe("align-modules.sh", () => {
    it("finds every shared dependency at a single version", () => {
        assert.deepEqual(check(script), { status: 0, stdout: "", stderr: "" });
    });

    describe("on modules that differ", () => {
        let folder: string;

        beforeEach(() => {
            folder = mkdtempSync(join(tmpdir(), "modules-"));
            copyFileSync(script, join(folder, "align-modules.sh"));
            writeIn(folder, "unaligned.txt", "next\n");
        });

        afterEach(() => {
            rmSync(folder, { recursive: true });
        });

        it("lists older dependencies, including release candidates", () => {
            writeIn(
                folder,
                "modules/one/go.mod",
                "require (\n\tgolang.org/x/net v0.9.0\n\texample.com/a v1.2.0 // indirect\n)\n",
            );
            writeIn(
                folder,
                "modules/two/go.mod",
                "require golang.org/x/net v0.10.0\n\nrequire example.com/a v1.2.0-rc.1\n",
            );

            assert.deepEqual(check(join(folder, "align-modules.sh")), {
                status: 1,
                stdout: "",
                stderr: "dependencies that are older than in another module:\none golang.org/x/net@v0.10.0\ntwo example.com/a@v1.2.0\n",
            });
        });

        it("aligns the optional module with the others, but not the reverse", () => {
            const versions = { a: ["v1.0.0", "v2.0.0"], b: ["v2.0.0", "v1.0.0"] };
            ["one", "pulumi-kubernetes"].forEach((module, index) => {
                const lines = Object.entries(versions).map(
                    ([name, own]) => `\texample.com/${name} ${own[index] ?? ""}\n`,
                );
                writeIn(folder, `modules/${module}/go.mod`, `require (\n${lines.join("")})\n`);
            });

            assert.deepEqual(check(join(folder, "align-modules.sh")), {
                status: 1,
                stdout: "",
                stderr: "dependencies that are older than in another module:\npulumi-kubernetes example.com/b@v2.0.0\n",
            });
        });

        it("ignores the modules in unaligned.txt", () => {
            writeIn(folder, "modules/one/go.mod", "require example.com/a v1.0.0\n");
            writeIn(folder, "modules/next/go.mod", "require example.com/a v1.1.0\n");

            assert.deepEqual(check(join(folder, "align-modules.sh")), { status: 0, stdout: "", stderr: "" });
        });

        it("ignores excluded versions, and dependencies from the project that a module builds", () => {
            const older =
                "tool github.com/etcd/etcd/server\n\nrequire (\n\tgithub.com/etcd/raft v1.0.0\n\texample.com/a v1.0.0\n)\n";
            writeIn(folder, "modules/one/go.mod", `${older}\nexclude example.com/a v2.0.0 // another API\n`);
            writeIn(
                folder,
                "modules/two/go.mod",
                "require (\n\tgithub.com/etcd/raft v2.0.0\n\texample.com/a v2.0.0\n)\n",
            );

            assert.deepEqual(check(join(folder, "align-modules.sh")), { status: 0, stdout: "", stderr: "" });
        });
    });
});
