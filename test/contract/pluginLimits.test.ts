import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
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

/** The faults of the official plugin, which the stand-in must have too; see offline/modules/command/README.md. */
describe("the limits of the command plugin @ci: it", () => {
    const login = keyPair();
    let plugin: Plugin;
    let server: SshServer;

    beforeEach(async () => {
        plugin = await Plugin.start();
        server = await SshServer.start({ authorizedKey: login.public });
    });

    afterEach(async () => {
        await server.stop();
        await plugin.stop();
    });

    it("hangs on a line longer than 64 KiB", async () => {
        const create = "head -c 100000 /dev/zero | tr '\\0' x";

        await staysPending(plugin.create(command, { connection: server.connection, create }));
    });

    it("loses the result of a command whose output is not UTF-8", async () => {
        const inputs = { connection: server.connection, create: "printf 'a\\377b'", logging: "none" };

        await assert.rejects(plugin.create(command, inputs), /UTF-?8/);
    });

    it("fails a successful command that leaves its stdin unread", async () => {
        const inputs = { connection: server.connection, create: "sleep 1", stdin: "x".repeat(5_000_000) };

        await assert.rejects(plugin.create(command, inputs), /EOF/);
    });

    it("ends a remote command neither at its timeout nor when the engine cancels", async () => {
        const inputs = { connection: server.connection, create: "sleep 30" };
        const creation = plugin.create(command, inputs, { limitSeconds: 1 });
        await server.hasBegun();

        await plugin.cancel();

        await staysPending(creation);
    });

    it("kills only the shell of a local command at its timeout, and waits for the children", async () => {
        const create = "(sleep 3; echo surv ived | tr -d ' ') & wait";

        await assert.rejects(
            plugin.create("command:local:Command", { create }, { limitSeconds: 2 }),
            /killed[^]*survived/,
        );
    });

    it("does not apply perDialTimeout to the handshake", async () => {
        const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
        await once(silent, "listening");
        // A listening TCP server always returns an AddressInfo.
        const { port } = silent.address() as AddressInfo;
        const connection = { host: "127.0.0.1", port, dialErrorLimit: 0, perDialTimeout: 1 };

        await staysPending(plugin.create(command, { connection, create: "true" }));
        silent.close();
    });

    it("fails on an unreachable agent, even with a private key", async () => {
        const connection = { ...server.connection, privateKey: login.private, agentSocketPath: "/nowhere/agent" };

        await assert.rejects(plugin.create(command, { connection, create: "true" }), /dial unix \/nowhere\/agent/);
    });

    it("refuses to preview a copy whose source is not known yet", async () => {
        const inputs = { connection: server.connection, source: unknown, remotePath: "/nowhere/file" };

        await assert.rejects(plugin.create(copy, inputs, { preview: true }), /either asset or archive/);
    });

    it("does not copy the same content to another machine", async () => {
        const folder = await mkdtemp(join(tmpdir(), "contract-"));
        const inputs = { source: textAsset("content"), remotePath: join(folder, "file") };
        const created = await plugin.create(copy, { ...inputs, connection: server.connection });
        await rm(inputs.remotePath);
        const other = await SshServer.start();

        await plugin.update(copy, created, { ...inputs, connection: other.connection });

        assert.equal(existsSync(inputs.remotePath), false);
        await other.stop();
        await rm(folder, { recursive: true });
    });
});

async function staysPending(operation: Promise<unknown>): Promise<void> {
    assert.equal(await Promise.race([operation.catch(String), setTimeout(2000, "pending")]), "pending");
}
