import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { execa } from "execa";
import { packageRoot } from "../../base/packageRoot";
import { keyPair } from "../support/keyPair";
import { NodeProject } from "./support/nodeProject";
import { requireEngine } from "./support/requireEngine";

describe("a step on a machine that accepts connections and says nothing @ci", () => {
    const frozen = createServer((socket) => socket.on("error", () => undefined).resume());
    let project: NodeProject | undefined;

    before(async function () {
        requireEngine(this);
        await once(frozen.listen(0, "127.0.0.1"), "listening");
        project = new NodeProject({ name: "nodejs", options: { typescript: false } });
    });

    after(() => {
        frozen.close();
        project?.remove();
    });

    it("fails with a report, and leaves no pending operation", async () => {
        declare(1);

        const { exitCode, all } = await run("pulumi", "up", "--yes", "--skip-preview", "--skip-plugin-pre-install");

        assert.notEqual(exitCode, 0);
        assert.match(all, /FAILED {2}node-first, .*\n +seen: +127\.0\.0\.1 has not answered/);
        assert.doesNotMatch(all, /node-second/);
        assert.doesNotMatch((await run("pulumi", "stack", "export")).all, /pending_operations/);
    });

    it("ends after one Ctrl-C under the CLI", async () => {
        declare(3600);
        const args = ["pulumi", "up", "--yes", "--skip-preview", "--skip-plugin-pre-install"];
        // Not bin.js, which would reinstall the locked packages while another SDK is being tested.
        const update = run("node", "--import=tsx", `${packageRoot}/cli/main.ts`, ...args);
        await once(frozen, "connection");

        process.kill(-Number(update.pid), "SIGINT");

        assert.match((await update).all, /cancel/);
        assert.doesNotMatch((await run("pulumi", "stack", "export")).all, /pending_operations/);
    });

    function run(file: string, ...args: string[]) {
        assert.ok(project);
        const env = { ...project.env, SSH_AUTH_SOCK: "", PULUMI_SKIP_CHECKPOINTS: "false" };
        return execa(file, args, { cwd: project.folder, env, all: true, reject: false, detached: true });
    }

    /** Two steps. The second waits for the component of the first. */
    function declare(quietSeconds: number): void {
        const { port } = frozen.address() as AddressInfo;
        const connection = {
            host: "127.0.0.1",
            port,
            privateKey: keyPair().private,
            hostKey: keyPair().public,
            dialErrorLimit: 1,
        };
        project?.write(
            "index.js",
            `require("tsx/cjs");
            const { ComponentResource } = require("@pulumi/pulumi");
            const { RemoteScript } = require("${packageRoot}/components/machine/remoteScript");
            const { Watchdog } = require("${packageRoot}/components/machine/watchdog");
            const args = { connection: ${JSON.stringify(connection)}, script: () => "", values: {}, limitSeconds: 900 };
            const transformations = [new Watchdog(${quietSeconds}).transformation];
            const parent = new ComponentResource("test:index:Node", "node", {}, { transformations });
            new RemoteScript("node-first", args, { parent });
            new RemoteScript("node-second", args, { dependsOn: [parent], transformations });`,
        );
    }
});
