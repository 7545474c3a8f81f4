import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execa } from "execa";
import { setProgramEnvironment } from "../../../cli/stack/pulumi";
import { revealAgent } from "../../../cli/stack/sshAgent";
import { requireAgent } from "../../../components/machine/sshAgent";
import { SshServer } from "../../contract/support/sshServer";
import { keyPair } from "../../support/keyPair";
import { programScript } from "../../support/programScripts";
import { runThroughBastion } from "../../support/throughBastion";

describe("logins with an SSH agent", () => {
    const key = keyPair();
    const environment = process.env;
    let folder: string;
    let agent: ChildProcess;
    let server: SshServer;

    beforeEach(async () => {
        folder = mkdtempSync(join(tmpdir(), "agent-"));
        const socket = join(folder, "socket");
        writeFileSync(join(folder, "sleep"), "#!/bin/sh\n", { mode: 0o755 });
        process.env = { PATH: `${folder}:${environment["PATH"] ?? ""}`, SSH_AUTH_SOCK: socket };
        const started = spawn("ssh-agent", ["-D", "-a", socket]);
        agent = started;
        await once(started.stdout, "data");
        server = await SshServer.start({ authorizedKey: key.public });
    });

    afterEach(async () => {
        process.env = environment;
        agent.kill();
        await Promise.all([once(agent, "close"), server.stop()]);
        rmSync(folder, { recursive: true });
    });

    it("run a script's command through a bastion", async () => {
        add(key.private);

        const output = await run("run-on-machine", { BASTION: login(), REMOTE_COMMAND: "cat", REMOTE_INPUT: "hello" });

        assert.deepEqual([output, server.logins], ["0 hello", 2]);
    });

    it("run a command of the CLI through a bastion", async () => {
        add(key.private);

        const stdout = await runThroughBastion(server, folder, "", "echo hello");

        assert.deepEqual([stdout, server.logins], ["hello", 2]);
    });

    it("fail a delete if the agent is empty or missing", async () => {
        assert.match(await remove(), /^97 [^]*agent is missing, locked or empty/);
        delete process.env["SSH_AUTH_SOCK"];
        assert.match(await remove(), /^97 [^]*agent is missing, locked or empty/);
    });

    it("fail a delete if the machine or the bastion rejects the agent's keys", async () => {
        add(keyPair().private);

        assert.match(await remove(), /^97 [^]*agent lacks the key/);
        assert.match(await remove({ BASTION: login() }), /^97 [^]*agent lacks the key/);
    });

    it("skip the cleanup of a dead machine", async () => {
        add(key.private);
        writeFileSync(join(folder, "ssh"), "#!/bin/sh\necho No route to host >&2; exit 255\n", { mode: 0o755 });

        assert.match(await remove(), /^0 worker-1: unreachable/);
    });

    it("need a socket", () => {
        requireAgent();
        process.env["SSH_AUTH_SOCK"] = folder;
        assert.throws(requireAgent, /is not a socket/);
        delete process.env["SSH_AUTH_SOCK"];
        assert.throws(requireAgent, /is not set/);
    });

    for (const [text, isKept] of [
        ["config: { pulumi-kubeadm:platform: hosts, pulumi-kubeadm:hostsAgent: true }", true],
        ['config: { hostsAgent: "true" }', true],
        ["environment: [shared]", true],
        ["config: { platform: hosts, hostsKey: { secure: abc } }", false],
        ["config: {}", false],
    ] as const) {
        it(`are ${isKept ? "enabled" : "disabled"} for Pulumi by ${text}`, () => {
            const file = join(folder, "Pulumi.dev.yaml");
            writeFileSync(file, text);

            setProgramEnvironment({ file });

            assert.equal("SSH_AUTH_SOCK" in process.env, isKept);
            revealAgent();
            requireAgent();
        });
    }

    function add(input: string): void {
        execFileSync("ssh-add", ["-q", "-"], { input });
    }

    function login(): string {
        return `ssh://ops@127.0.0.1:${server.port}`;
    }

    function remove(values: Record<string, string> = {}): Promise<string> {
        return run("over-ssh", { REMOTE_SCRIPT: "unused", ...values });
    }

    /** Runs a script with the argument `delete`, and returns its exit code and output. */
    async function run(name: string, values: Record<string, string>): Promise<string> {
        const input = programScript(name, "await-login").render({
            NODE: "worker-1",
            LOGIN: login(),
            LOGIN_KEY: "",
            KNOWN_HOSTS: `[127.0.0.1]:${server.port} ${server.hostKey}`,
            BASTION: "",
            BASTION_KEY: "",
            ...values,
        });
        const { exitCode, all } = await execa("bash", ["--norc", "-s", "delete"], { input, all: true, reject: false });
        return `${String(exitCode)} ${all}`;
    }
});
