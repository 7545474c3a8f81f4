import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { keyPair } from "../support/keyPair";
import { Plugin } from "./support/plugin";
import { textAsset, unknown } from "./support/properties";
import { SshServer } from "./support/sshServer";

const command = "command:remote:Command";
const copy = "command:remote:CopyToRemote";

/** Skipped with the official plugin, which lacks this behaviour; see offline/modules/command/README.md. */
describe("the stand-in for the command plugin @ci, unlike the official one,", () => {
    const login = keyPair();
    let plugin: Plugin;
    let server: SshServer;

    before(async function () {
        const candidate = await Plugin.start();
        const schema = await candidate.schema();
        await candidate.stop();
        if (typeof schema === "object" && schema !== null && "publisher" in schema) {
            this.skip();
        }
    });

    beforeEach(async () => {
        plugin = await Plugin.start();
        server = await SshServer.start({ authorizedKey: login.public });
    });

    afterEach(async () => {
        await server.stop();
        await plugin.stop();
    });

    it("logs a line longer than 64 KiB in chunks, and continues", async () => {
        const create = "head -c 100000 /dev/zero | tr '\\0' x";

        const { outputs } = await plugin.create(command, { connection: server.connection, create });

        assert.equal(outputs["stdout"], "x".repeat(100000));
        assert.equal(plugin.log.join(""), "x".repeat(100000));
    });

    it("replaces output that is not UTF-8", async () => {
        const { outputs } = await plugin.create(command, { connection: server.connection, create: "printf 'a\\377b'" });

        assert.equal(outputs["stdout"], "a\ufffdb");
    });

    it("aborts a command and closes its connection at the resource's timeout", async () => {
        const inputs = { connection: server.connection, create: "echo begun; sleep 30" };

        let message = "";
        // On a slow computer, a short timeout can expire before the command starts.
        for (const limitSeconds of [1, 8, 25]) {
            const creation = plugin.create(command, inputs, { limitSeconds });
            message = await creation.then(String, (error: unknown) => (error as Error).message);
            if (message.endsWith("begun\n")) {
                break;
            }
        }

        assert.equal(message, 'context deadline exceeded: running "echo begun; sleep 30":\nbegun\n');
        await server.isLeft();
    });

    it("aborts a command and closes its connection when the engine cancels", async () => {
        const inputs = { connection: server.connection, create: "sleep 30", logging: "none" };
        const ended = assert.rejects(
            plugin.create(command, inputs),
            new Error('context canceled: running "sleep 30":\n'),
        );
        await server.hasBegun();

        await plugin.cancel();

        await ended;
        await server.isLeft();
    });

    it("kills a local command and its children at the resource's timeout", async () => {
        const create = "sleep 3600 & echo $!; wait";

        const failure = await plugin.create("command:local:Command", { create }, { limitSeconds: 3 }).catch(String);

        const [, child] =
            /context deadline exceeded: running ".*":\n(\d+)/.exec(failure as string) ?? assert.fail(failure as string);
        // A process that has exited but is not yet reaped has an empty command line.
        while ((await readFile(`/proc/${String(child)}/cmdline`, "utf8").catch(() => "")) !== "") {
            await setTimeout(100);
        }
    });

    it("applies perDialTimeout to the handshake too", async () => {
        const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
        await once(silent, "listening");
        // A listening TCP server always returns an AddressInfo.
        const { port } = silent.address() as AddressInfo;
        const connection = { host: "127.0.0.1", port, dialErrorLimit: 0, perDialTimeout: 1 };

        await assert.rejects(
            plugin.create(command, { connection, create: "true" }),
            new Error(`after 0 failed attempts: ssh: no handshake with 127.0.0.1:${port}: context deadline exceeded`),
        );
        silent.close();
    });

    it("ignores an unreachable agent when there is a private key", async () => {
        const connection = { ...server.connection, privateKey: login.private, agentSocketPath: "/nowhere/agent" };

        const { outputs } = await plugin.create(command, { connection, create: "echo in" });

        assert.equal(outputs["stdout"], "in");
    });

    it("previews a copy whose source is not known yet", async () => {
        const inputs = { connection: server.connection, source: unknown, remotePath: "/nowhere/file" };

        await plugin.create(copy, inputs, { preview: true });

        assert.equal(server.logins, 0);
    });

    it("copies the same content to another machine", async () => {
        const folder = await mkdtemp(join(tmpdir(), "contract-"));
        const inputs = { source: textAsset("content"), remotePath: join(folder, "file") };
        const created = await plugin.create(copy, { ...inputs, connection: server.connection });
        await rm(inputs.remotePath);
        const other = await SshServer.start();

        await plugin.update(copy, created, { ...inputs, connection: other.connection });

        assert.equal(await readFile(inputs.remotePath, "utf8"), "content");
        await other.stop();
        await rm(folder, { recursive: true });
    });
});
