import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type ScriptFolder, scriptFolder } from "../../support/scriptFolder";

const notes = "### Clusters\n\n- Pools.\n";

// Runs the real git and npm on a package without dependencies.
describe("npm run release", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        const version = "1.2.0";
        const files = {
            "package.json": JSON.stringify({ name: "a", version, main: "a.js", types: "a.d.ts", files: ["a.d.ts"] }),
            "package-lock.json": JSON.stringify({ version, packages: {} }),
            "plugin/package.json": JSON.stringify({ version }),
            "examples/cluster/package.json": JSON.stringify({ dependencies: { a: `file:a-${version}.tgz` } }),
            "CHANGELOG.md": `## Unreleased\n\n## 1.2.0 - 2026-05-01\n\n${notes}\n## 1.1.0 - 2026-04-01\n\n- Zones.\n`,
            "a.js": "exports.KubeadmCluster = exports.machineUserData = () => {};",
            "a.d.ts": "",
            "index.ts": "",
            "README.md": "",
            LICENSE: "",
            ".gitignore": "dist\n.npm\noffline\nscripts\n",
            ".gitconfig": "[user]\nname = A\nemail = a@example.com\n",
        };
        for (const [path, text] of Object.entries(files)) {
            folder.write(path, text);
        }
    });

    afterEach(() => {
        folder.remove();
    });

    it("writes the tarball and notes, and prints the tag command without running it", () => {
        const { status, stdout, stderr } = release();

        assert.equal(status, 0, stderr);
        assert.deepEqual(readdirSync(join(folder.path, "dist")), ["a-1.2.0.md", "a-1.2.0.tgz"]);
        assert.equal(folder.bash("git tag; git status --porcelain").stdout, "");
        const [tag = ""] = /git tag .*/.exec(stdout) ?? [];
        assert.equal(folder.bash(`${tag}; git tag --format='%(tag) %(contents)'`).stdout, `v1.2.0 ${notes}\n`);
    });

    it("reports all problems at once", () => {
        const { status, stderr } = release("git tag -am A v1.2.0; git commit --allow-empty -m B; echo >>LICENSE");

        assert.equal(status, 1);
        assert.match(stderr, /^release 1.2.0 has 2 problems:\n {2}tag: .*\n {2}working tree: changed files: LICENSE;/);
    });

    for (const [dependency, version] of [
        ["file:a-1.1.0.tgz", "1.1.0"],
        ["file:a-1.2.0-rc.1.tgz", "1.2.0-rc.1"],
        ["1.1.0", "1.1.0"],
        [undefined, "missing"],
    ]) {
        it(`refuses a template whose dependency on the package is ${dependency ?? "missing"}`, () => {
            folder.write("examples/cluster/package.json", JSON.stringify({ dependencies: { a: dependency } }));

            const { status, stderr } = release();

            assert.equal(status, 1);
            assert.ok(stderr.includes(`cluster/package.json, dependency a: its version is ${version};`), stderr);
        });
    }

    it("refuses while a group of scenarios has not passed", () => {
        folder.write("test/e2e/scenarios/dayTwo/upgrade.ts", "");

        const { status, stderr } = release();

        assert.equal(status, 1);
        assert.match(stderr, /scenarios: .*: controlPlanes;/);
    });

    it("writes nothing for a package that loads only in the checkout", () => {
        folder.write("a.js", 'require("./plugin/package.json");');

        const { status, stderr } = release();

        assert.equal(status, 1);
        assert.match(stderr, /a-1.2.0.tgz installs, but does not load:.*Cannot find module '.\/plugin/s);
        assert.equal(existsSync(join(folder.path, "dist")), false);
    });

    function release(afterCommit = "true") {
        return folder.bash(`git init --quiet; git add .; git commit --quiet -m A; ${afterCommit}; scripts/release.sh`, {
            npm_config_offline: "true",
            npm_config_update_notifier: "false",
        });
    }
});
