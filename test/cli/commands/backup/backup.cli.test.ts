import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import {
    checkoutWithCluster,
    exportedComponent,
    exportedState,
    inShop,
    outputsWithAccess,
} from "../../../support/clusterStack";
import { fillMirror } from "../../../support/filledMirror";
import type { ScriptFolder } from "../../../support/scriptFolder";
import { stackOutputs } from "../../../support/seenCluster";

const onMachine = "/var/lib/pulumi-kubeadm/etcd-snapshots";
const manual = "etcd-20261121T130049Z-manual.db";
const scheduled = "etcd-20261121T120000Z-scheduled.db";

/** Each machine is a folder; a machine without a folder is unreachable. Its login shell may print a greeting. */
const ssh = String.raw`#!/usr/bin/env bash
printf '%s\n' "$@" >"$FOLDER/ssh-arguments"
cat login-key known_hosts >"$FOLDER/ssh-files" 2>/dev/null
until [[ $1 == admin@* ]]; do shift; done
machine="$FOLDER"/${"${1#admin@}"}
[[ -d $machine ]] || { echo "connect to $1: timed out" >&2; exit 255; }
shift
cat "$machine/greeting" 2>/dev/null
sudo() {
case $2 in
*/etcd-snapshot) [[ -e $machine/alone && $4 == current ]] && { echo "no snapshot of etcd: unhealthy" >&2; exit 1; }
    [[ -e $machine/broken ]] && { echo "no snapshot of etcd: disk" >&2; exit 1; }; echo "${onMachine}/${manual}" ;;
cat) cat "$machine$3" ;;
find) cd "$machine" && find ".$3" "$4" "$5" "$6" "$7" | sed 's| \./| /|' ;;
bash) grep --quiet "endpoint status" && cat "$machine/revision" ;;
*) exit 1 ;;
esac
}
eval "$*"
`;

describe("pulumi-kubeadm backup", () => {
    let checkout: ScriptFolder;
    let folder: string;

    beforeEach(() => {
        checkout = checkoutWithCluster(outputsWithAccess(3));
        folder = checkout.path;
        write("bin/ssh", ssh);
    });

    afterEach(() => {
        checkout.remove();
    });

    it("fetches a snapshot that the first control plane took, with its checksum", () => {
        onControlPlane(1, manual, "what etcd knew");

        const run = backup();

        assert.equal(run.stderr, "control-plane-1: taking a snapshot of etcd\n");
        assert.equal(run.stdout, `.state/dev/backups/${manual}\n`);
        assert.equal(read(`.state/dev/backups/${manual}`), "what etcd knew");
        assert.match(read(`.state/dev/backups/${manual}.sha256`), /^[0-9a-f]{64} /);
        assert.equal(statSync(join(folder, `.state/dev/backups/${manual}`)).mode & 0o777, 0o600);
    });

    it("fetches an intact snapshot when the login shell prints a greeting", () => {
        write("control-plane-1/greeting", "Welcome to control-plane-1!\nYou have mail");
        onControlPlane(1, manual, "what etcd knew\n\0\n\nwithout a last line end");

        assert.equal(backup().stdout, `.state/dev/backups/${manual}\n`);
        assert.equal(read(`.state/dev/backups/${manual}`), "what etcd knew\n\0\n\nwithout a last line end");
    });

    it("tries the next member if one is unreachable and one fails", () => {
        write("control-plane-2/broken", "");
        onControlPlane(3, manual, "what etcd knew");

        const run = backup();

        assert.equal(run.status, 0);
        assert.deepEqual(run.stderr.split("\n"), [
            "control-plane-1: taking a snapshot of etcd",
            "connect to admin@control-plane-1: timed out",
            "control-plane-2: taking a snapshot of etcd",
            "no snapshot of etcd: disk",
            "control-plane-3: taking a snapshot of etcd",
            "",
        ]);
        assert.equal(read(`.state/dev/backups/${manual}`), "what etcd knew");
    });

    it("uses a member without a quorum only if no other responds", () => {
        write("control-plane-1/alone", "");
        onControlPlane(1, manual, "what one member knew");
        onControlPlane(2, manual, "what etcd knew");

        assert.equal(backup().status, 0);
        assert.equal(read(`.state/dev/backups/${manual}`), "what etcd knew");

        rmSync(join(folder, "control-plane-2"), { recursive: true });
        write("control-plane-1/revision", "900");
        const run = backup();

        assert.equal(run.status, 0);
        assert.match(
            run.stderr,
            /\nno etcd member could take an up-to-date snapshot; trying the member with the latest revision\n[^]*\ncontrol-plane-1: taking/,
        );
        assert.equal(read(`.state/dev/backups/${manual}`), "what one member knew");
    });

    it("uses the member with the latest revision if none has a quorum", () => {
        [99, 1020, 1003].forEach((revision, index) => {
            write(`control-plane-${index + 1}/alone`, "");
            write(`control-plane-${index + 1}/revision`, String(revision));
            onControlPlane(index + 1, manual, `revision ${revision}`);
        });

        assert.equal(backup().status, 0);
        assert.equal(read(`.state/dev/backups/${manual}`), "revision 1020");
    });

    it("asks the machines of external etcd, also in a stack without the output access", () => {
        const { facts, sshCommands, ...outputs } = stackOutputs(3, 1);
        const etcd = { ...(facts as object), etcd: "external", etcdNodes: ["etcd-1"] };
        const commands = { ...(sshCommands as object), "etcd-1": "ssh admin@etcd-1" };
        write("outputs", JSON.stringify({ ...outputs, facts: etcd, sshCommands: commands }));

        assert.equal(backup().stderr.split("\n")[0], "etcd-1: taking a snapshot of etcd");
    });

    it("fetches an existing snapshot from a machine", () => {
        onControlPlane(2, scheduled, "what etcd knew then");

        const run = backup(`control-plane-2:${onMachine}/${scheduled}`);

        assert.equal(run.stderr, "");
        assert.equal(run.stdout, `.state/dev/backups/${scheduled}\n`);
        assert.equal(read(`.state/dev/backups/${scheduled}`), "what etcd knew then");
    });

    it("discards a download with a wrong checksum", () => {
        onControlPlane(1, manual, "what etcd knew", "something else");

        const run = backup();

        assert.equal(run.status, 1);
        assert.match(run.stderr, /does not match its checksum/);
        assert.equal(existsSync(join(folder, `.state/dev/backups/${manual}`)), false);
    });

    it("keeps the local copy when a second download fails", () => {
        onControlPlane(1, scheduled, "what etcd knew then");
        backup(`control-plane-1:${onMachine}/${scheduled}`);
        const noted = read(`.state/dev/backups/${scheduled}.sha256`);
        rmSync(join(folder, "control-plane-1"), { recursive: true });

        const run = backup(`control-plane-1:${onMachine}/${scheduled}`);

        assert.notEqual(run.status, 0);
        assert.equal(read(`.state/dev/backups/${scheduled}.sha256`), noted);
        assert.deepEqual(readdirSync(join(folder, ".state/dev/backups")).sort(), [scheduled, `${scheduled}.sha256`]);
    });

    it("keeps the snapshots of each cluster apart in another project, whose folders have a space in their names", () => {
        const clusters = ["east", "west"].map((name) => exportedComponent(name, outputsWithAccess(3, {}, name)));
        write("state", exportedState(...clusters));
        write("tmp/with space/.keep", "");
        onControlPlane(1, scheduled, "what etcd knew");

        const command = inShop.replace("/tmp", "/tmp/with space");
        const run = checkout.bash(`${command} backup control-plane-1:${onMachine}/${scheduled} --cluster west`);

        assert.equal(run.stdout, `.state/prod/clusters/west/backups/${scheduled}\n`, run.stderr);
        assert.equal(read(`my shop/${run.stdout.trim()}`), "what etcd knew");
        assert.equal(read("my shop/.state/prod/.gitignore"), "*\n");
        const options = read("ssh-arguments").split("\n");
        assert.deepEqual(
            options.filter((each) => each.startsWith("UserKnownHostsFile=")),
            ["UserKnownHostsFile=known_hosts"],
        );
        assert.match(read("ssh-files"), /^the login key of west\n[^]*^control-plane-1 ssh-ed25519 AAAA$/m);
        assert.deepEqual(readdirSync(join(folder, "tmp/with space")), [".keep"]);
    });

    it("lists the snapshots on this computer and on each member", () => {
        write(`.state/dev/backups/${manual}`, "local");
        onControlPlane(2, scheduled, "what etcd knew then");

        const run = backup("--list");

        assert.equal(run.status, 0);
        assert.deepEqual(run.stdout.split("\n"), [
            `         5  .state/dev/backups/${manual}`,
            "            control-plane-1 does not answer",
            `        19  control-plane-2:${onMachine}/${scheduled}`,
            "            control-plane-3 does not answer",
            "",
        ]);
    });

    it("fails when the upload to the stack's bucket fails, and keeps the local copy", () => {
        write("outputs", JSON.stringify(outputsWithAccess(3, { bucket: { to: "s3://backups" } })));
        onControlPlane(1, manual, "what etcd knew");

        const run = backup();

        assert.equal(run.status, 1);
        assert.match(run.stderr, /the snapshot is on this computer, but the upload to s3:\/\/backups failed\n$/);
        assert.equal(read(run.stdout.trim()), "what etcd knew");
    });

    it("test-restores the newest or the named snapshot, and returns the drill's exit code", () => {
        checkout.stub("curl", "exit 7");
        fillMirror(checkout, "1.37.1");
        ["scripts/docker.sh", "scripts/machine-image.sh"].forEach((script) => {
            write(script, "#!/bin/sh\nensure_docker() { :; }\n");
        });
        // The snapshot, the variables of the container, then the arguments of drill.sh.
        const docker = String.raw`cat; printf '|'
while [[ $1 != drill ]]; do [[ $1 != --env || $2 == ETCD* ]] || printf '%s|' "$2"; shift; done
printf '%s|' "$@"; exit 3`;
        write("bin/docker", `#!/usr/bin/env bash\n${docker}\n`);
        write(`.state/dev/backups/${manual}`, "the newest");
        write(`.state/dev/backups/z/${scheduled}`, "");
        onControlPlane(2, scheduled, "what etcd knew then");

        const newest = backup("--prove", "kubectl", "get", "two words", "--cluster", "-h");
        const named = backup("--prove", `control-plane-2:${onMachine}/${scheduled}`);

        const settings = "KUBERNETES_VERSION=1.37.1|SERVICE_SUBNET=10.96.0.0/12|drill|";
        assert.equal(newest.status, 3, newest.stderr);
        assert.equal(
            newest.stdout,
            `test-restoring .state/dev/backups/${manual}\nthe newest|${settings}get|two words|--cluster|-h|`,
        );
        assert.equal(named.stdout.split("\n")[1], `what etcd knew then|${settings}`);
        assert.equal(read(`.state/dev/backups/${scheduled}`), "what etcd knew then");
    });

    const refusals: { title: string; argument: string; message: RegExp }[] = [
        {
            title: "an unknown machine",
            argument: `worker-1:${onMachine}/${manual}`,
            message: /^there is no etcd member on worker-1\n$/,
        },
        {
            title: "a file outside the snapshot folder",
            argument: "control-plane-1:/etc/shadow",
            message: /^control-plane-1:\/etc\/shadow is not a snapshot on a machine or in S3; /,
        },
        { title: "--prove without a snapshot", argument: "--prove", message: /\nthere is no snapshot; / },
        { title: "an unknown option", argument: "--all", message: /^error: unknown option '--all'/ },
    ];
    refusals.forEach(({ title, argument, message }) => {
        it(`refuses ${title}`, () => {
            const run = backup(argument);

            assert.equal(run.status, 1);
            assert.match(run.stderr, message);
        });
    });

    function backup(...args: string[]) {
        const words = args.map((word) => `'${word}'`).join(" ");
        return checkout.bash(`pulumi-kubeadm backup ${words}`, { PULUMI_KUBEADM_SOURCE: "online" });
    }

    function onControlPlane(number: number, name: string, content: string, noted = content): void {
        const file = `control-plane-${number}${onMachine}/${name}`;
        write(file, content);
        write(`${file}.sha256`, `${createHash("sha256").update(noted).digest("hex")}  ${name}\n`);
    }

    function write(path: string, content: string): void {
        checkout.write(path, content);
    }

    function read(path: string): string {
        return checkout.read(path);
    }
});
