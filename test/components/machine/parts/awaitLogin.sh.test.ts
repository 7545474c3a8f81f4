import assert from "node:assert/strict";
import { fakeNode } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const closed = "echo 'Connection refused' >&2; exit 255";
const otherKey = "echo 'Host key verification failed.' >&2; exit 255";
const noUser = "echo 'Permission denied (publickey).' >&2; exit 255";
const noSudo = "echo 'sudo: a password is required' >&2; exit 1";
const forever = 9999;

describe("await-login.sh", () => {
    it("waits through a slow boot, reports what it is waiting for, and verifies the host key each time", () => {
        const run = connect({ 280: closed, 300: otherKey, 500: noUser, 520: noSudo });

        assert.deepEqual([run.status, run.seconds, run.sent], [0, 520, "the claim\n"]);
        assert.match(run.stderr, /^worker-1: waiting up to 300 s for sshd to answer; last seen: Connection refused\n/);
        assert.match(run.stderr, /for its host key, user and sudo to be set up; last seen: Permission denied/);
        assert.ok(run.calls.every((call) => call.includes("StrictHostKeyChecking=yes")));
    });

    for (const [title, answer, report] of [
        ["another host key", otherKey, /SSH connection failed: Host key verification failed/],
        ["a missing user", noUser, /SSH connection failed: Permission denied/],
        ["a missing sudo rule", noSudo, /admin needs a password for sudo/],
    ] as const) {
        it(`fails at once for ${title} on a running machine`, () => {
            const run = connect({ [forever]: answer });

            assert.deepEqual([run.status, run.seconds], [97, 0]);
            assert.match(run.stderr, report);
        });

        it(`retries ${title} for five minutes on a machine that may be new`, () => {
            const run = connect({ [forever]: answer }, { mayBeBooting: true });

            assert.deepEqual([run.status, run.seconds], [97, 300]);
            assert.match(run.stderr, report);
        });
    }

    it("gives up on a closed port after five minutes", () => {
        const run = connect({ [forever]: closed });

        assert.deepEqual([run.status, run.seconds], [97, 300]);
    });

    it("does not retry a local error", () => {
        const run = connect({ [forever]: "echo 'ssh: command not found'; exit 127" }, { mayBeBooting: true });

        assert.deepEqual([run.status, run.seconds], [97, 0]);
    });

    it("does not delay the removal of a dead machine", () => {
        const run = connect({ [forever]: closed }, { mayBeBooting: true, action: "delete" });

        assert.deepEqual([run.status, run.seconds], [0, 20]);
    });
});

/** Runs the script on a simulated clock. Each ssh answer applies until its key, in seconds; then ssh succeeds. */
function connect(
    answers: Readonly<Record<number, string>>,
    { mayBeBooting = false, action = "create" }: { mayBeBooting?: boolean; action?: "create" | "delete" } = {},
) {
    const node = fakeNode();
    const stages = Object.entries(answers).map(([until, answer]) => `if (($(<clock) < ${until})); then ${answer}; fi`);
    node.write("/clock", "0");
    node.stub("ssh-agent", 'exec "${@:3}"');
    node.stub("ssh-add");
    node.stub("ssh", [...stages, 'cat >>"$LOG/sent"; cp "$LOG/sent" "$LOG/inputs"'].join("\n"));
    const script = programScript("over-ssh").render({
        NODE: "worker-1",
        REMOTE_SCRIPT: "the claim",
        MAY_BE_BOOTING: mayBeBooting,
        LOGIN: "admin@10.0.0.21",
        LOGIN_KEY: "the key",
        KNOWN_HOSTS: "10.0.0.21 ssh-ed25519 AAAA",
        BASTION: "",
        BASTION_KEY: "",
    });
    const { status, stderr } = node.run(
        { render: () => `sleep() { echo $((SECONDS += $1)) >clock; }\n${script}` },
        {},
        action,
    );
    return { status, stderr, seconds: Number(node.read("/clock")), sent: node.inputs(), calls: node.calls("ssh -F") };
}
