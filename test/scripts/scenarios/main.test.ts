import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { scenarioFolder } from "../../../scripts/scenarios/groups";
import { recordFile } from "../../../scripts/scenarios/record";
import { type ScriptFolder, scriptFolder } from "../../support/scriptFolder";

describe("npm run test:day2", () => {
    const etcd = ["externalEtcd", "lostMembers", "restoreEtcd", "scaleEtcd", "ownCa"];
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        for (const name of [...etcd, "lifeCycle"]) {
            folder.write(`${scenarioFolder}/${name}.ts`, "");
        }
        folder.write("scripts/scenarios/run-sequence.sh", '#!/bin/sh\necho "ran $*" >>calls\n[ "$1" != scaleEtcd ]\n');
    });

    afterEach(() => {
        folder.remove();
    });

    it("runs lifeCycle by default, and records nothing", () => {
        const { status, stderr } = folder.bash("scripts/test-day2.sh --offline");

        assert.equal(status, 0, stderr);
        assert.deepEqual(folder.calls("ran "), ["lifeCycle --offline"]);
        assert.equal(existsSync(join(folder.path, recordFile)), false);
    });

    it("runs every cluster of a named group, and fails if one does", () => {
        const { status } = folder.bash("scripts/test-day2.sh etcd");

        assert.equal(status, 1);
        assert.deepEqual(folder.calls("ran "), ["externalEtcd lostMembers restoreEtcd", "scaleEtcd", "ownCa"]);
    });

    it("lists a group without running it", () => {
        const { status, stdout } = folder.bash("git init --quiet; scripts/test-day2.sh --all --list etcd");

        assert.equal(status, 1);
        assert.deepEqual(stdout.match(/\w+(?= +not run$)/gm), etcd);
        assert.deepEqual(folder.calls("ran "), []);
    });

    it("refuses --unaffected, and says what to do instead", () => {
        const { status, stderr } = folder.bash("scripts/test-day2.sh --all --unaffected 'only a typo'");

        assert.equal(status, 2);
        assert.match(stderr, /^--unaffected was removed: .*--all/);
        assert.deepEqual(folder.calls("ran "), []);
    });
});
