import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { Client, type ClientChannel } from "ssh2";
import { commandLine } from "../../components/machine/remoteScript";
import { gzip, Script } from "../../components/machine/script";
import { machineImage } from "../../components/platforms/local/machine";
import { keyPair } from "../support/keyPair";

const part = new Script("components/machine/parts/close-connection.sh").render({ NODE: "worker-1" });
const step = commandLine("create", 0);
const startSshd = 'echo "$0" >/home/admin/.ssh/authorized_keys; ssh-keygen -A; mkdir -p /run/sshd; /usr/sbin/sshd';

/** Skipped without the machine image, which `npm start` builds. */
describe("close-connection.sh under OpenSSH", () => {
    const login = keyPair();
    let container = "";

    before(function () {
        if (spawnSync("docker", ["image", "inspect", machineImage]).status !== 0) {
            this.skip();
        }
        const flags = ["--detach", "--cap-add=SYS_PTRACE", "--publish=127.0.0.1::22", "--entrypoint=bash"];
        container = docker("run", ...flags, machineImage, "-c", "sleep infinity & wait");
        docker("exec", container, "bash", "-ec", startSshd, login.public);
    });

    after(() => {
        if (container !== "") {
            docker("rm", "--force", "--volumes", container);
        }
    });

    async function connect(): Promise<Client> {
        const port = Number(docker("port", container, "22").split(":")[1]);
        const client = new Client();
        client.connect({ host: "127.0.0.1", port, username: "admin", privateKey: login.private, readyTimeout: 0 });
        await once(client, "ready");
        return client;
    }

    async function runUntilClosed(command: string, script: string): Promise<unknown[]> {
        const client = await connect();
        const [result] = await Promise.all([run(client, command, script), once(client, "close")]);
        return result;
    }

    for (const [what, command, script, expected] of [
        ["a step that is silent for a while", step, "sleep 6; echo done", [0, "done\n"]],
        ["a failed step", step, "echo bad; exit 42", [42, "bad\n"]],
        ["a step that times out", commandLine("delete", 10), "sleep 600", [124, ""]],
    ] as const) {
        it(`closes the connection of ${what}, after its output and exit status`, async () => {
            assert.deepEqual(await runUntilClosed(command, script), expected);
        });
    }

    it("spares an idle connection, one with a second session, and one that runs the script by hand", async () => {
        const [idle, shared, manual] = await Promise.all([connect(), connect(), connect()]);
        await exec(shared, "cat");
        await run(shared, step, "true");
        await run(manual, "base64 --decode | gunzip | sudo bash", "true");

        await runUntilClosed(step, "true");
        await sleep(3000);

        for (const client of [idle, shared, manual]) {
            assert.deepEqual(await run(client, step, "echo open"), [0, "open\n"]);
            client.end();
        }
    });
});

function exec(client: Client, command: string): Promise<ClientChannel> {
    return promisify<ClientChannel>((done) => client.exec(command, done))();
}

/** Returns the exit status and stdout. */
async function run(client: Client, command: string, script: string): Promise<unknown[]> {
    const channel = await exec(client, command);
    channel.stderr.resume();
    channel.end(Buffer.from(gzip(`${part}\n${script}\n`)).toString("base64"));
    return Promise.all([new Promise((resolve) => channel.once("exit", resolve)), text(channel)]);
}

function docker(...args: string[]): string {
    return execFileSync("docker", args, { encoding: "utf8" }).trim();
}
