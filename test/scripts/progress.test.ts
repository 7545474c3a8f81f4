import assert from "node:assert/strict";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";

describe("progress", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    it("takes what was seen for what is left, the more the longer it is seen", () => {
        const cases = ["1200 0 0", "1200 0 120", "1200 300 300", "1200 600 1200", "1200 1200 900"];

        assert.deepEqual(call("seconds_left", cases), ["1200", "2400", "900", "1100", "0"]);
    });

    it("shows minutes in steps, and more of them only when it is clearly more", () => {
        const cases = ["0 1340", "25 1250", "20 1290", "20 1600", "12 500", "9 570", "2 55"];

        assert.deepEqual(call("steady_minutes", cases), ["25", "25", "20", "30", "9", "9", "1"]);
    });

    it("is part of what there is to do in a log: whole lines, one a minute", () => {
        const program = `
            sleep() { SECONDS=$((SECONDS + 20)); ((SECONDS < 130)) || exit; }
            begin_progress pulumi-1 kubernetes-1.37.1
            progress pulumi-1 100
            progress kubernetes-1.37.1 10 "kubernetes 1.37.1 (200 of 2000 packages)"
            wait "$reporter"; end_progress`;

        const { stdout, stderr } = bash(program);

        assert.equal(stdout, "");
        const lines = stderr.trimEnd().split("\n");
        assert.equal(lines.length, 2, stderr);
        lines.forEach((line) => {
            assert.match(line, /^\d\d% done, about \d+ min left: kubernetes 1\.37\.1 \(200 of 2000 packages\)$/);
        });
    });

    it("leaves nothing behind", () => {
        const run = bash(
            "begin_progress store; folder=$PROGRESS; end_progress; [[ ! -e $folder && -z ${PROGRESS:-} ]]",
        );

        assert.deepEqual([run.status, run.stdout, run.stderr], [0, "", ""]);
    });

    it("counts the packages that Go names, in whatever order, and none of its other lines", () => {
        const program = `
            source offline/go.sh; PROGRESS=$PWD
            printf 'd\\ngo: downloading x\\nc\\n' | show_packages "Pulumi 3" pulumi $'a\\nb\\nc\\nd' >/dev/null
            cat pulumi`;

        assert.match(bash(program).stdout, /^\d+ 48 Pulumi 3 \(2 of 4 packages\)$/m);
    });

    it("is the share of a download that curl tells, and its errors stay errors", () => {
        const program = `
            source scripts/download.sh; PROGRESS=$PWD
            printf '####  12.5%%\\r#### 47.0%%\\rcurl: (18) transfer closed\\n' | show_percent store etcd.tar.gz
            cat store`;

        const { stdout, stderr } = bash(program);

        assert.match(stdout, /^\d+ 47 downloading etcd\.tar\.gz \(47%\)$/m);
        assert.equal(stderr, "curl: (18) transfer closed\n");
    });

    function call(name: string, cases: readonly string[]): string[] {
        return bash(cases.map((each) => `${name} ${each}`).join("\n"))
            .stdout.trim()
            .split("\n");
    }

    function bash(program: string) {
        return folder.bash(`source scripts/progress.sh\n${program}`);
    }
});
