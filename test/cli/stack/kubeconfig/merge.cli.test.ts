import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { createServer, type Server } from "node:tls";
import { execa } from "execa";
import { apiAnswers } from "../../../../cli/stack/apiServer";
import { readIfPresent } from "../../../../cli/stack/files";
import { removePlugin } from "../../../../cli/stack/kubeconfig/tunnelPlugin";
import { freePort } from "../../../../cli/stack/portForward";
import { kubeconfig } from "../../../../components/pki/kubeconfig";
import { SshServer } from "../../../contract/support/sshServer";
import { checkoutWithCluster, exportedProgram, machineAccess, outputsWithAccess } from "../../../support/clusterStack";
import { keyPair } from "../../../support/keyPair";
import { newCa } from "../../../support/newCa";
import type { ScriptFolder } from "../../../support/scriptFolder";
import { config, theirs } from "../../../support/userBackend";

const pulumi = `
case " $* " in
" version ") echo v3.259.0 ;;
*" stack export "*) cat "$FOLDER/state" ;;
*" stack output "*) cat "$FOLDER/outputs" ;;
esac`;

describe("access to a cluster with OpenSSH", () => {
    let folder: ScriptFolder, api: Server, servers: SshServer[], ca: ReturnType<typeof newCa>;
    const key = keyPair();
    const plugin = (): string => join(folder.path, ".state/dev/tunnel");
    const apiPort = (): number => (api.address() as AddressInfo).port;
    const cli = (...args: string[]) => {
        const { path } = folder;
        const env = { ...theirs, HOME: path, FOLDER: path, PATH: `${path}/bin:${process.env["PATH"] ?? ""}` };
        return execa("pulumi-kubeadm", args, { cwd: path, env, extendEnv: false, stdin: "ignore" });
    };

    /** Writes the stack's outputs, in which this computer looks for the API server at `port`. */
    function deploy(port: number, clientKey = "the key", loginKey = key.private): string {
        const certificates = { caCertificate: ca.certPem, clientCertificate: "the certificate", clientKey };
        const text = kubeconfig({ clusterName: "dev", server: `https://localhost:${port}`, ...certificates });
        const machines = servers.map((server, index) =>
            machineAccess(`control-plane-${index + 1}`, "control-plane", {
                host: "127.0.0.1",
                port: server.port,
                hostKey: server.hostKey,
            }),
        );
        const base = outputsWithAccess(2, { machines, kubeconfig: text, loginKey });
        const outputs = {
            ...base,
            facts: { ...base.facts, platform: "hosts" },
            controlPlaneEndpoint: `127.0.0.1:${apiPort()}`,
        };
        folder.write("outputs", JSON.stringify(outputs));
        folder.write("state", exportedProgram(outputs));
        return text;
    }

    beforeEach(async () => {
        ca = newCa("P-256", "-addext", "subjectAltName=DNS:localhost");
        api = createServer({ cert: ca.certPem, key: ca.keyPem }, (socket) =>
            socket.on("error", () => undefined).resume(),
        );
        await once(api.listen(0, "127.0.0.1"), "listening");
        servers = await Promise.all([1, 2].map(() => SshServer.start({ authorizedKey: key.public })));
        folder = checkoutWithCluster({});
        rmSync(join(folder.path, "bin/ssh"));
        folder.write("Pulumi.dev.yaml", config);
        for (const [name, body] of Object.entries({
            pulumi,
            "pulumi-language-nodejs": "",
            kubectl: "",
            docker: "exit 1",
        })) {
            folder.stub(name, body);
        }
    });

    afterEach(async () => {
        await removePlugin(plugin());
        await Promise.all(servers.map((server) => server.stop()));
        api.close();
        folder.remove();
    });

    it("prints the kubeconfig, and merges it without SSH if the API server answers", async () => {
        const text = deploy(apiPort());

        assert.equal((await cli("kubeconfig")).stdout, text.trim());
        await cli("kubeconfig", "--merge");

        assert.match(
            folder.read(".kube/config"),
            /server: https:\/\/localhost:[^]*client-key-data[^]*current-context: dev/,
        );
        assert.equal(servers[0]?.logins, 0);
    });

    it("does not take a server of another CA for the API server", async () => {
        ca = newCa();

        assert.equal(await apiAnswers(deploy(apiPort())), false);
    });

    it("merges a context that opens its own tunnel, renews it in an update, and removes it in a destroy", async () => {
        deploy(await freePort());
        await cli("up", "--merge-kubeconfig");
        const text = deploy(await freePort(), "the new key");
        await cli("up");
        await servers.shift()?.stop();

        const { stdout } = await execa("bash", [join(plugin(), "open-tunnel.sh")]);

        const [, server] = /server: (.*)/.exec(folder.read(".kube/config")) ?? [];
        assert.match(stdout, /"expirationTimestamp":"20.*"clientKeyData":"the new key"/);
        assert.match(folder.read(".kube/config"), /tls-server-name: localhost[^]*open-tunnel\.sh/);
        assert.match(folder.calls("kubectl")[0] ?? "", /--server https:\/\/127.* get nodes/);
        assert.ok(await apiAnswers(text, server));

        await cli("destroy");

        assert.doesNotMatch(folder.read(".kube/config"), /dev/);
        assert.deepEqual([existsSync(plugin()), await apiAnswers(text, server)], [false, false]);
    });

    it("opens the tunnel with the user's own key, although no agent runs", async () => {
        const [text, file] = [deploy(await freePort(), "the key", ""), join(folder.path, "my key")];
        writeFileSync(file, key.private, { mode: 0o600 });
        folder.write(".state/dev@ssh-keys.json", JSON.stringify([{ file }]));
        await cli("kubeconfig", "--merge");

        await execa("bash", [join(plugin(), "open-tunnel.sh")], { env: { HOME: folder.path, SSH_AUTH_SOCK: "" } });

        assert.ok(await apiAnswers(text, /server: (.*)/.exec(folder.read(".kube/config"))?.[1]));
    });

    it("refuses a damaged kubeconfig before the update", async () => {
        folder.write(".kube/config", "clusters: [");

        await assert.rejects(cli("up", "--merge-kubeconfig"), /not a valid kubeconfig/);
        assert.deepEqual(folder.calls(""), []);
    });

    it("moves a tunnel to another machine when its machine goes away", async () => {
        const text = deploy(await freePort());
        const tunnel = cli("tunnel");
        const [, file = ""] = /'(.*)'/.exec(String(await once(tunnel.stdout, "data"))) ?? [];
        const [, server] = /server: (.*)/.exec(readIfPresent(file)) ?? [];

        await servers.shift()?.stop();
        while (!(await apiAnswers(text, server))) {
            await setTimeout(100);
        }
        tunnel.kill("SIGINT");
        await tunnel;

        assert.deepEqual([existsSync(file), await apiAnswers(text, server)], [false, false]);
    });

    it("runs a command on the named machine, with its flags and exit code", async () => {
        deploy(apiPort());

        await assert.rejects(cli("ssh", "control-plane-2", "echo", "-s", "--help;", "exit 7"), {
            exitCode: 7,
            stdout: "-s --help",
        });
        assert.deepEqual(
            servers.map(({ logins }) => logins),
            [0, 1],
        );
        await assert.rejects(cli("ssh", "controlplane-2"), /did you mean control-plane-2/);
    });
});
