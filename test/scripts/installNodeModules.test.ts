import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { writeIn } from "../support/writeIn";

const script = "scripts/bootstrap.js";

describe("the packages of package-lock.json", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "packages-"));
        for (const file of [script, "scripts/npm-flags.js", "package.json"]) {
            cpSync(join(__dirname, "../..", file), join(folder, file));
        }
        writeIn(folder, "bin/npm", '#!/bin/sh\necho "npm $*" >calls\n');
        lock("package-lock.json", {
            "": { version: "0.1.0" },
            "node_modules/yaml": { version: "2.9.1" },
            "node_modules/fsevents": { version: "2.3.3", optional: true },
        });
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("are installed with a notice if node_modules is missing", () => {
        assert.equal(install(), "installing the npm packages listed in package-lock.json\n");
        assert.match(readFileSync(join(folder, "calls"), "utf8"), /^npm ci --include=dev /);
    });

    it("are installed with npm's output on stderr, since stdout may be a review", () => {
        writeIn(folder, "bin/npm", "#!/bin/sh\necho added 372 packages\n");

        assert.match(install(), /added 372 packages/);
    });

    it("are not installed into a package, which has no lock file", () => {
        rmSync(join(folder, "package-lock.json"));

        assert.equal(install(), "");
        assert.ok(!existsSync(join(folder, "calls")));
    });

    it("are not reinstalled if only optional packages are missing", () => {
        lock("node_modules/.package-lock.json", { "node_modules/yaml": { version: "2.9.1" } });

        assert.equal(install(), "");
        assert.ok(!existsSync(join(folder, "calls")));
    });

    const unfit = [
        { title: "one has a different version", installed: { "node_modules/yaml": { version: "2.9.0" } } },
        { title: "one is missing", installed: {} },
    ];
    unfit.forEach(({ title, installed }) => {
        it(`are reinstalled when ${title}`, () => {
            lock("node_modules/.package-lock.json", installed);

            install();

            assert.ok(existsSync(join(folder, "calls")));
        });
    });

    function lock(file: string, packages: Record<string, unknown>): void {
        writeIn(folder, file, JSON.stringify({ packages }));
    }

    function install(): string {
        const env = { PATH: [join(folder, "bin"), process.env["PATH"]].join(delimiter) };
        const { status, stderr } = spawnSync(process.execPath, [join(folder, script)], { encoding: "utf8", env });
        assert.equal(status, 0, stderr);
        return stderr;
    }
});
