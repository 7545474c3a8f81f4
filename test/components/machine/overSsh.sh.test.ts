import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const script = programScript("over-ssh", "await-login");

describe("over-ssh.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("ssh-agent", 'exec "${@:3}"');
        node.stub("ssh-add");
    });

    it("runs the claim script on the machine, with no secret in the command line", () => {
        node.stub("ssh", 'cat >"$LOG/inputs"; echo "worker-1: marking the machine as owned by this cluster"');

        const run = on("create");

        assert.deepEqual([run.status, run.stderr], [0, "worker-1: marking the machine as owned by this cluster\n"]);
        assert.equal(node.inputs(), "the claim\n");
        const [call = ""] = node.calls("ssh -F none");
        assert.match(
            call,
            / root@10\.0\.0\.21 base64 --decode \| gunzip \| sudo --non-interactive timeout --kill-after=10 900 bash -s -- create$/,
        );
        assert.doesNotMatch(node.calls().join("\n"), /the key/);
    });

    it("fails with the machine's own report", () => {
        node.stub("ssh", "echo 'FAILED  worker-1, while: marking the machine as owned by this cluster'; exit 97");

        const run = on("create");

        assert.deepEqual(
            [run.status, run.stderr],
            [97, "FAILED  worker-1, while: marking the machine as owned by this cluster\n"],
        );
    });

    it("reports a host key mismatch without retrying", () => {
        node.stub("ssh", "echo 'Host key verification failed.' >&2; exit 255");

        assert.match(on("create").stderr, /seen: {4}SSH connection failed: Host key verification failed\.\n/);
        assert.equal(node.calls("ssh -F none").length, 1);
    });

    const refusals = [
        { words: "bash: line 1: sudo: command not found", status: 127, cause: "there is no sudo on the machine" },
        { words: "sh: 1: sudo: not found", status: 127, cause: "there is no sudo on the machine" },
        { words: "sudo: a password is required", status: 1, cause: "ops needs a password for sudo" },
        { words: "sudo: interactive authentication is required", status: 1, cause: "ops needs a password for sudo" },
        { words: "sudo: sorry, you must have a tty to run sudo", status: 1, cause: "sudo requires a terminal" },
        { words: "ops is not in the sudoers file.", status: 1, cause: "ops may not use sudo" },
        { words: "This account is currently not available.", status: 1, cause: "ops has no login shell" },
        {
            words: "WARNING: Your password has expired.\nPassword change required but no TTY available.",
            status: 1,
            cause: "the password or the account of ops has expired",
        },
        {
            words: 'Please login as the user "ubuntu" rather than the user "root".',
            status: 142,
            cause: "the machine's image requires a different login user",
        },
        { words: "", status: 1, cause: "either sudo or the login shell of ops did not run the script" },
    ];
    refusals.forEach(({ words, status, cause }) => {
        it(`reports the machine, the cause and the repair for the error "${words.split("\n")[0] ?? ""}"`, () => {
            node.stub("ssh", `echo '${words}' >&2; exit ${status}`);

            const run = on("create", "ops@10.0.0.21");

            assert.equal(run.status, 97);
            assert.match(run.stderr, /^\nFAILED {2}worker-1, /);
            assert.ok(run.stderr.includes(`\n  cause:   ${cause}\n  repair:  `), run.stderr);
        });
    });

    it("prints the machine's progress lines before its other output", () => {
        node.stub("ssh", 'echo "a warning"; echo "worker-1: removing installed binaries"');

        assert.equal(on("delete").stderr, "worker-1: removing installed binaries\na warning\n");
    });

    for (const action of ["create", "delete"] as const) {
        it(`retries a ${action} if the first connection fails`, () => {
            node.stub("ssh", '[[ -e $LOG/up ]] || { touch "$LOG/up"; exit 255; }; echo "worker-1: done"');

            const run = on(action);

            assert.deepEqual([run.status, run.stderr], [0, "worker-1: done\n"]);
            assert.equal(node.calls("ssh -F none").length, 2);
        });
    }

    it("cleans up a machine that is removed", () => {
        node.stub("ssh", 'echo "worker-1: removing installed binaries"');

        assert.equal(on("delete").stderr, "worker-1: removing installed binaries\n");
        assert.match(node.calls("ssh -F none")[0] ?? "", / bash -s -- delete$/);
    });

    it("skips the cleanup of an unreachable machine, and reports it", () => {
        node.stub("ssh", "echo 'No route to host' >&2; exit 255");

        const run = on("delete");

        assert.equal(run.status, 0);
        assert.equal(node.calls("ssh -F none").length, 3);
        assert.equal(
            run.stderr,
            "worker-1: unreachable, so its cleanup was skipped (No route to host); if the machine still exists, clean it up by hand\n",
        );
    });

    it("fails the delete if the cleanup fails", () => {
        node.stub("ssh", "echo 'FAILED  worker-1, while: removing installed binaries'; exit 97");

        assert.equal(on("delete").status, 97);
    });

    function on(action: "create" | "delete", login = "root@10.0.0.21"): Run {
        return node.run(
            script,
            {
                NODE: "worker-1",
                REMOTE_SCRIPT: "the claim",
                LOGIN: login,
                LOGIN_KEY: "the key",
                KNOWN_HOSTS: "10.0.0.21 ssh-ed25519 AAAA",
                BASTION: "",
                BASTION_KEY: "",
            },
            action,
        );
    }
});
