import assert from "node:assert/strict";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";

describe("the progress of scripts", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    it("is printed when a task starts and then once a minute, if no CLI shows it", () => {
        const program = `
            for SECONDS in 0 30 65 70; do progress pull 10 "pulling at $SECONDS"; done
            progress store by-time unpacking; progress pull 100`;

        const { stdout, stderr } = bash(program);

        assert.equal(stdout, "");
        assert.match(stderr, /^pulling at [01]\npulling at 6[56]\nunpacking\n$/);
    });

    it("counts the packages that Go prints, in any order, and ignores its other output", () => {
        const program = `
            source offline/go.sh; PROGRESS=$PWD
            printf 'd\\ngo: downloading x\\nc\\n' | show_packages "Pulumi 3" pulumi $'a\\nb\\nc\\nd' >/dev/null
            cat pulumi`;

        assert.match(bash(program).stdout, /^48 Pulumi 3 \(2 of 4 packages\)$/m);
    });

    function bash(program: string) {
        return folder.bash(`source scripts/progress.sh\n${program}`);
    }
});
