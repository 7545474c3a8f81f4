import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { execa } from "execa";
import type { Script } from "../../../components/machine/script";
import { SshServer } from "../../contract/support/sshServer";
import { keyPair } from "../../support/keyPair";
import { programScript } from "../../support/programScripts";
import { runThroughBastion } from "../../support/throughBastion";

describe("logins with a stored key and this computer's OpenSSH", () => {
    const [machineKey, bastionKey] = [keyPair(), keyPair()];
    let folder: string;
    let machine: SshServer;
    let bastion: SshServer;

    beforeEach(async () => {
        folder = mkdtempSync(join(tmpdir(), "login-"));
        machine = await SshServer.start({ authorizedKey: machineKey.public });
        bastion = await SshServer.start({ authorizedKey: bastionKey.public });
    });

    afterEach(async () => {
        await Promise.all([machine.stop(), bastion.stop()]);
        rmSync(folder, { recursive: true });
    });

    for (const [form, key] of Object.entries({
        "one final newline": `${machineKey.private.trimEnd()}\n`,
        "no final newline": machineKey.private.trimEnd(),
    })) {
        it(`send only the input to the command, with a key that has ${form}`, async () => {
            const result = await run({ LOGIN_KEY: key, REMOTE_COMMAND: "cat" });

            assert.deepEqual(result, { exitCode: 0, all: "the input" });
            assert.deepEqual(readdirSync(folder), []);
        });
    }

    it("pass a bastion that has another key", async () => {
        const result = await run({ BASTION: loginAt(bastion), BASTION_KEY: bastionKey.private, REMOTE_COMMAND: "cat" });

        assert.deepEqual(result, { exitCode: 0, all: "the input" });
        assert.deepEqual([bastion.forwarded, machine.commands], [[`127.0.0.1:${machine.port}`], ["cat"]]);
    });

    it("return the exit code of a command that ignores a long input", async () => {
        const result = await run({ REMOTE_COMMAND: "exit 3", REMOTE_INPUT: "x".repeat(4_000_000) });

        assert.deepEqual(result, { exitCode: 3, all: "" });
    });

    it("fail before connecting if the key is damaged", async () => {
        const { exitCode, all } = await run({ LOGIN_KEY: "not a key", REMOTE_COMMAND: "cat" });

        assert.deepEqual([exitCode, machine.logins], [1, 0]);
        assert.match(all, /Error loading key/);
    });

    it("refuse another host key", async () => {
        const KNOWN_HOSTS = `[127.0.0.1]:${machine.port} ${bastion.hostKey}`;

        const { exitCode, all } = await run({ KNOWN_HOSTS, REMOTE_COMMAND: "cat" });

        assert.deepEqual([exitCode, machine.logins], [255, 0]);
        assert.match(all, /Host key verification failed/);
    });

    it("keep the key out of the arguments and environment of every process", async () => {
        const line = machineKey.private.split("\n")[3] ?? assert.fail();
        const REMOTE_COMMAND = "cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null; true";

        const { all } = await run({ REMOTE_COMMAND });

        assert.ok(all.includes("StrictHostKeyChecking=yes"), "ssh is not among the processes");
        assert.ok(!all.includes(line), "the key is visible");
    });

    it("send a binary file unchanged", async () => {
        const snapshot = Buffer.concat([Buffer.from([0, 0]), randomBytes(1_000_000)]);
        const [sent, received] = [join(folder, "sent"), join(folder, "received")];
        writeFileSync(sent, snapshot);
        writeFileSync(join(folder, "sudo"), `#!/bin/sh\ncat >'${received}'\n`, { mode: 0o755 });
        const path = process.env["PATH"] ?? "";
        // The server passes this PATH on to its commands.
        process.env["PATH"] = `${folder}:${path}`;

        const { exitCode } = await runScript(programScript("send-snapshot"), { SNAPSHOT_FILE: sent }).finally(() => {
            process.env["PATH"] = path;
        });

        assert.equal(exitCode, 0);
        assert.ok(readFileSync(received).equals(snapshot));
    });

    it("run a command of the CLI through a bastion", async () => {
        const stdout = await runThroughBastion(machine, folder, machineKey.private, "echo hello");

        assert.deepEqual([stdout, machine.logins], ["hello", 2]);
    });

    function run(values: Record<string, string>): Promise<Result> {
        return runScript(programScript("run-on-machine"), { REMOTE_INPUT: "the input", ...values });
    }

    async function runScript(script: Pick<Script, "render">, values: Record<string, string>): Promise<Result> {
        // A file, because bash reads a pipe one byte at a time.
        const inputFile = `${folder}.sh`;
        const text = script.render({
            NODE: "worker-1",
            LOGIN: loginAt(machine),
            LOGIN_KEY: machineKey.private,
            KNOWN_HOSTS: [machine, bastion].map(({ port, hostKey }) => `[127.0.0.1]:${port} ${hostKey}`).join("\n"),
            BASTION: "",
            BASTION_KEY: "",
            ...values,
        });
        writeFileSync(inputFile, text);
        const { exitCode, all } = await execa("bash", [inputFile], {
            env: { TMPDIR: folder },
            all: true,
            reject: false,
        });
        rmSync(inputFile);
        return { exitCode, all };
    }
});

interface Result {
    readonly exitCode: number | undefined;
    readonly all: string;
}

function loginAt({ port }: SshServer): string {
    return `ssh://ops@127.0.0.1:${port}`;
}
