import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzip, unpack, type Value } from "../../../components/machine/script";
import type { Run } from "../../support/fakeNode";
import { fakeNodesFolder } from "../../support/fakeNodesFolder";
import { programScript, scriptFiles, scriptText } from "../../support/programScripts";

/** Set MACOS_BASH to the path of a bash 3.2 to run these tests with the version that macOS has. */
const bash = process.env.MACOS_BASH ?? pathOf("bash");

/** The only tools on the PATH, each with a pattern of the options that its macOS version accepts. */
const bsdTools: Readonly<Record<string, string>> = {
    base64: "-D | --decode",
    cat: "-[benstuv]",
    grep: "-[EFiqvxc]*",
    gunzip: "-[cfq]",
    gzip: "-[cfq]",
    mktemp: "-[dqtu]",
    rm: "-[rfR]*",
};

/** Syntax that bash 3.2 rejects or treats differently. This catches it where only a newer bash is installed. */
const newerSyntax: Readonly<Record<string, RegExp>> = {
    "mapfile, readarray or coproc": /\b(mapfile|readarray|coproc)\b/,
    "associative arrays, namerefs or global declarations": /\b(declare|local) -\w*[Ang]/,
    "case conversion or transformation": /\$\{\w+(\[.\])?(,|\^|@\w)/,
    "negative array indexes": /\$\{\w+\[-/,
    "extended patterns": /[@+!?*]\([^)]*\|/,
    "automatic file descriptors": /\{\w+\}[<>]/,
    "|&, &>> or ;&": /\|&|&>>|;&/,
    "the test -v": /\[\[ (! )?-v /,
    "empty arrays, which are unset under nounset": /=\(\)/,
    "secrets in here-strings, which are temporary files": /<<<"\$\{?(\w*KEY|REMOTE_SCRIPT|REMOTE_INPUT)/,
};

const login = {
    NODE: "worker-1",
    LOGIN: "ops@10.0.0.21",
    LOGIN_KEY: "the login key",
    KNOWN_HOSTS: "10.0.0.21 ssh-ed25519 AAAA",
    BASTION: "ops@198.51.100.7",
    BASTION_KEY: "the bastion key",
};

describe("the scripts for the operator's computer, on macOS", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(fakeNodesFolder(), "m"));
        ["bin", "t"].forEach((name) => {
            mkdirSync(join(folder, name));
        });
        symlinkSync(bash, join(folder, "bin", "bash"));
        Object.entries(bsdTools).forEach(([tool, options]) => {
            const refuse = `echo "${tool}: illegal option $each" >&2; exit 64`;
            const check = `for each; do case $each in ${options}) ;; -?*) ${refuse} ;; esac; done`;
            install(tool, `${check}\nPATH=/usr/bin:/bin exec ${pathOf(tool)} "$@"`);
        });
        install("sleep", "");
        install("ssh-add", '[ -p /dev/stdin ] && cat >>"$LOG/keys"');
        install(
            "ssh-agent",
            `[ "$1" = -a ] && [ \${#2} -lt 104 ] || { echo "too long for Unix domain socket" >&2; exit 1; }
            echo "$2" >"$LOG/socket"; shift 2; exec "$@"`,
        );
    });

    it("are all covered by this suite", () => {
        const local = scriptFiles().filter((files) => files.includes("ssh.sh"));

        assert.deepEqual(local.sort(), [
            ["ask-machine.sh", "ssh.sh"],
            ["over-ssh.sh", "ssh.sh"],
            ["over-ssh.sh", "ssh.sh", "await-login.sh"],
            ["run-on-machine.sh", "ssh.sh"],
            ["run-on-peer.sh", "ssh.sh"],
            ["send-snapshot.sh", "ssh.sh"],
        ]);
    });

    Object.entries(newerSyntax).forEach(([name, pattern]) => {
        it(`do not use ${name}`, () => {
            const files = [
                "prelude.sh",
                "ssh.sh",
                "await-login.sh",
                "ask-machine.sh",
                "over-ssh.sh",
                "run-on-machine.sh",
                "run-on-peer.sh",
                "send-snapshot.sh",
            ];
            const lines = files.flatMap((file) => scriptText(file).split("\n"));

            assert.deepEqual(
                lines.filter((line) => !/^ *#/.test(line) && pattern.test(line)),
                [],
            );
        });
    });

    for (const action of ["create", "update", "delete"]) {
        it(`send a script to ${action}, with both keys in pipes, and leave no file`, () => {
            install("ssh", 'cat >"$LOG/sent"; echo "worker-1: done"');

            assert.deepEqual(overSsh(action), { status: 0, stdout: "", stderr: "worker-1: done\n" });
            assert.equal(logged("sent"), "the script\n");
            assert.equal(logged("keys"), "the login key\nthe bastion key\n");
            assert.deepEqual(readdirSync(join(folder, "t")), []);
        });
    }

    it("pass on the machine's failure report without adding their own", () => {
        install("ssh", "echo 'FAILED  worker-1, while: testing'; exit 97");

        assert.deepEqual(overSsh("create"), { status: 97, stdout: "", stderr: "FAILED  worker-1, while: testing\n" });
        assert.deepEqual(readdirSync(join(folder, "t")), []);
    });

    it("explain why sudo failed", () => {
        install("ssh", "echo 'sudo: A password is required' >&2; exit 1");

        const { status, stderr } = overSsh("create");

        assert.equal(status, 97);
        assert.match(stderr, /^\nFAILED .*\n.*password is required\n.*ops needs a password for sudo\n.*\n.*\n$/);
    });

    it("wait for a machine to boot", () => {
        install("ssh", '[ -e "$LOG/up" ] || { echo >"$LOG/up"; echo refused >&2; exit 255; }; cat');

        assert.deepEqual(run("over-ssh", { REMOTE_SCRIPT: "the script", MAY_BE_BOOTING: false }, "create"), {
            status: 0,
            stdout: "",
            stderr: "worker-1: waiting up to 300 s for sshd to answer; last seen: refused\nthe script\n",
        });
    });

    it("ask again after sshd has dropped the login", () => {
        install("ssh", '[ -e "$LOG/up" ] || { echo >"$LOG/up"; exit 255; }; cat');

        assert.equal(run("ask-machine", { REMOTE_SCRIPT: "the question" }).stdout, "the question\n");
    });

    it("send a script to the second machine if the first is down", () => {
        install("ssh", `case "$*" in *ops@a*) exit 255 ;; esac; ${unpack}`);
        const peers = { NAMES: ["a", "b"], LOGINS: ["ops@a", "ops@b"], GUARD: "guard", DELETE_IS_OPTIONAL: false };
        const REMOTE_INPUT = Buffer.from(gzip("the script")).toString("base64");

        const result = run("run-on-peer", { ...peers, REMOTE_COMMAND: "bash", REMOTE_INPUT });

        assert.deepEqual(result, { status: 0, stdout: "peer_name=b\nguard\nthe script", stderr: "" });
    });

    const failures = [
        {
            message: "kex_exchange_identification: read: Connection reset by peer",
            action: "delete",
            attempts: 14,
            status: 0,
        },
        {
            message: "stdio forwarding failed\nkex_exchange_identification: closed",
            action: "delete",
            attempts: 3,
            status: 0,
        },
        { message: "No route to host", action: "create", attempts: 3, status: 97 },
        { message: "No route to host", action: "delete", attempts: 3, status: 0 },
        { message: "Permission denied (publickey).", action: "create", attempts: 1, status: 97 },
        { message: "Host key verification failed.", action: "create", attempts: 1, status: 97 },
    ];
    failures.forEach(({ message, action, attempts, status }) => {
        it(`make ${attempts} attempt(s) to ${action} after "${message}"`, () => {
            install("ssh", `echo >>"$LOG/attempts"; echo '${message}' >&2; exit 255`);

            const result = overSsh(action);

            assert.deepEqual([result.status, logged("attempts").length], [status, attempts]);
            assert.ok(result.stderr.includes(message), result.stderr);
            assert.doesNotMatch(result.stderr, /see the lines above/);
        });
    });

    for (const status of [0, 255]) {
        it(`print only the output of a read-only script when ssh exits with ${status}`, () => {
            install("ssh", `cat; exit ${status}`);

            const result = run("ask-machine", { REMOTE_SCRIPT: "the question" });

            assert.deepEqual(result, { status: 0, stdout: "the question\n", stderr: "" });
        });

        it(`pass on the exit code ${status} of ssh to a rollout`, () => {
            install("ssh", `cat; exit ${status}`);

            const result = run("run-on-machine", { REMOTE_COMMAND: "bash", REMOTE_INPUT: "the script" });

            assert.deepEqual(result, { status, stdout: "the script\n", stderr: "" });
        });
    }

    it("send a snapshot", () => {
        install("ssh", 'cat >"$LOG/sent"');

        const { status, stderr } = sendSnapshot();

        assert.deepEqual([status, stderr, logged("sent")], [0, "", "the data"]);
    });

    it("send nothing to a machine that is replaced after a restore", () => {
        install("ssh", "exit 255");

        assert.deepEqual(run("send-snapshot", { SNAPSHOT_FILE: "" }, "create"), { status: 0, stdout: "", stderr: "" });
    });

    it("report once that a snapshot could not be sent", () => {
        install("ssh", "exit 255");

        const { status, stderr } = sendSnapshot();

        assert.deepEqual([status, stderr.match(/FAILED/g)?.length], [97, 1]);
    });

    for (const name of ["long".repeat(20), "with space"]) {
        it(`put the agent's socket in /tmp when TMPDIR ends in "${name}"`, () => {
            install("ssh", "cat");
            mkdirSync(join(folder, name));

            assert.equal(run("ask-machine", { REMOTE_SCRIPT: "the question" }, "", name).stdout, "the question\n");
            assert.match(logged("socket"), /^\/tmp\/pulumi-kubeadm\.\w+\/agent\n$/);
            assert.equal(existsSync(dirname(logged("socket"))), false);
        });
    }

    function overSsh(action: string): Run {
        return run("over-ssh", { REMOTE_SCRIPT: "the script" }, action);
    }

    function sendSnapshot(): Run {
        writeFileSync(join(folder, "snapshot"), "the data");
        return run("send-snapshot", { SNAPSHOT_FILE: join(folder, "snapshot") }, "create");
    }

    /** Runs a script with the command line of a LocalScript. TMPDIR ends in a slash, as on macOS. */
    function run(name: string, values: Readonly<Record<string, Value>>, action = "", temporary = "t"): Run {
        const { status, stdout, stderr } = spawnSync("/bin/sh", ["-c", `${unpack} | bash -s -- ${action}`], {
            input: programScript(name, "MAY_BE_BOOTING" in values ? undefined : "await-login").pack({
                ...login,
                ...values,
            }),
            encoding: "utf8",
            env: {
                // The prelude adds the real /usr/local/bin to a PATH that lacks it, so it is here, behind the wrappers.
                PATH: `${join(folder, "bin")}:/usr/local/bin`,
                TMPDIR: `${join(folder, temporary)}/`,
                LOG: folder,
            },
        });
        return { status, stdout, stderr };
    }

    function install(command: string, body: string): void {
        writeFileSync(join(folder, "bin", command), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    }

    function logged(name: string): string {
        return readFileSync(join(folder, name), "utf8");
    }
});

function pathOf(tool: string): string {
    return execFileSync("/bin/sh", ["-c", `command -v ${tool}`], { encoding: "utf8" }).trim();
}
