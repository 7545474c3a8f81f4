import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { execa } from "execa";
import { packageRoot } from "../../../../base/packageRoot";
import { readStackFile } from "../../../../cli/setup/checks/stackFile";
import type { ClusterConfig } from "../../../../config/clusterConfig";
import { SshServer } from "../../../contract/support/sshServer";
import { keyPair } from "../../../support/keyPair";
import { writeIn } from "../../../support/writeIn";

describe("init, with the real ssh", () => {
    const key = keyPair("open sesame");
    const three = "init prod ops@srv1 ops@srv2 ops@srv3 --virtual-address 10.0.0.10 -F ../config";
    const one = "init prod ops@srv1 -F ../config";
    let folder: string;
    let jump: SshServer;
    let servers: SshServer[];

    beforeEach(async () => {
        // Short, because it holds sockets.
        folder = mkdtempSync("/tmp/init-");
        jump = await SshServer.start({ authorizedKey: key.public });
        servers = await Promise.all([1, 2, 3].map(startServer));
        const hosts = servers.map(({ port }, index) => `Host srv${index + 1}\nPort ${port}\nProxyJump gate@jump\n`);
        const shared = `HostName 127.0.0.1\nIdentityFile "${folder}/my key"\nUserKnownHostsFile ${folder}/known_hosts`;
        writeIn(folder, "config", `${hosts.join("")}Host jump\nPort ${jump.port}\nHost *\n${shared}\n`);
        writeIn(folder, "my key", key.private);
        chmodSync(join(folder, "my key"), 0o600);
        trust([jump, ...servers]);
        stub("bin/askpass", `echo asked >>${folder}/asked; echo open sesame`);
        stub("bin/curl", "echo 203.0.113.7");
        mkdirSync(join(folder, "project/node_modules"), { recursive: true });
        symlinkSync(packageRoot, join(folder, "project/node_modules/pulumi-kubeadm"));
    });

    afterEach(async () => {
        await Promise.all([jump, ...servers].map((server) => server.stop()));
        rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    });

    it("writes the template's project for three servers behind a jump host, and asks once for the passphrase", async () => {
        await cli(`${three} --set mirror=https://mirror.example.com`, 0);

        const { hosts, hostsJumpHost, hostsAgent, workerNodes, mirror } = config();
        assert.deepEqual(
            Object.entries(hosts),
            servers.map(({ port, hostKey }, index) => [
                `control-plane-${index + 1}`,
                { address: `10.0.0.${index + 1}`, host: "127.0.0.1", port, user: "ops", hostKey },
            ]),
        );
        assert.deepEqual(hostsJumpHost, { host: "127.0.0.1", port: jump.port, user: "gate", hostKey: jump.hostKey });
        assert.deepEqual([hostsAgent, workerNodes, mirror], [true, 0, "https://mirror.example.com"]);
        assert.deepEqual([read("asked"), jump.commands], ["asked\n", []]);
        for (const file of ["Pulumi.yaml", "main.js", ".gitignore"]) {
            assert.equal(read(`project/${file}`), readFileSync(join(packageRoot, "examples/cluster", file), "utf8"));
        }
    });

    it("lets up find the stack and the key, in an agent that ends even if the CLI is killed", async () => {
        await cli(one, 0);
        stub("bin/pulumi-language-nodejs", "");
        stub(
            "bin/pulumi",
            `case $* in
                version) echo v3.999.0 ;;
                *" up "*) echo "$*"; ssh-add -L; printf %s "$SSH_AUTH_SOCK" >${folder}/socket; kill -KILL $PPID ;;
            esac`,
        );

        const output = await cli("up --online", undefined);

        assert.ok(output.includes("--stack prod") && output.includes(key.public), output);
        assert.equal(read("asked"), "asked\nasked\n");
        while (existsSync(read("socket"))) {
            await pause(10);
        }
    });

    it("reports the problems of all servers, and writes nothing", async () => {
        trust([jump, ...servers.slice(0, 2)]);
        stub("srv1/sudo", "echo sudo: a password is required >&2; exit 1");
        stub("srv1/nproc", "echo 1");
        stub("srv2/systemctl", "case $* in *docker*) echo /lib/docker.service ;; is-active*) exit 3 ;; esac");

        const output = await cli(three, 1);

        assert.match(
            output,
            /srv3: ssh-ed25519 SHA256:[^]*srv3: .*--accept-host-keys\n.*srv1: has 1 CPU.*\n.*srv1: .*NOPASSWD.*\n.*srv2: .*docker/,
        );
        assert.deepEqual([readdirSync(join(folder, "project")), servers[2]?.logins], [["node_modules"], 0]);
    });

    it("pins unknown host keys with --accept-host-keys, and leaves known_hosts alone", async () => {
        trust([]);

        await cli(`${one} --accept-host-keys`, 0);

        assert.deepEqual([config().hosts["control-plane-1"]?.hostKey, read("known_hosts")], [servers[0]?.hostKey, ""]);
    });

    it("refuses a changed host key even with --accept-host-keys", async () => {
        trust([{ port: jump.port, hostKey: keyPair().public }]);

        assert.match(await cli(`${three} --accept-host-keys`, 1), /1 problem:\n {2}jump host jump: .*differs/);
        assert.equal(jump.logins, 0);
    });

    it("gives up on an SSH_ASKPASS that repeats a wrong passphrase", async () => {
        stub("bin/askpass", "echo wrong");

        assert.match(await cli(one, 1), /my key cannot be loaded: its passphrase/);
    });

    it("checks the flags before it connects, and shows no secret", async () => {
        const output = await cli("init prod srv1 srv2 srv3 -F ../config --set hostsKey=hush --set mirrror=x", 1);

        assert.match(output, /3 problems:\n {2}hostsKey: .*\n.*--virtual-address.*\n.*did you mean mirror/);
        assert.deepEqual([output.includes("hush"), jump.logins], [false, 0]);
    });

    it("writes an AWS stack among the user's files, and never overwrites it", async () => {
        writeIn(folder, "project/main.js", "mine");
        writeIn(folder, "project/.gitignore", "node_modules/");
        writeIn(folder, "project/package.json", '{"scripts": {"status": "mine"}}');

        const output = await cli("init prod --aws ca-central-1 --set etcdNodes=5", 0);

        assert.match(output, /^warning: etcdNodes/m);
        assert.match(await cli("init prod --aws eu-west-1", 1), /Pulumi.prod.yaml exists/);
        assert.deepEqual([config().awsZones.at(-1), config().awsAllowedCidrs], ["ca-central-1d", ["203.0.113.7/32"]]);
        assert.deepEqual([read("project/main.js"), read("project/.gitignore")], ["mine", "node_modules/\n.state/\n"]);
        assert.match(read("project/package.json"), /"start": "pulumi-kubeadm up"[^]*"status": "mine"/);
    });

    /** Starts a server on which stubs describe a fresh machine in 10.0.0.0/24. */
    function startServer(number: number): Promise<SshServer> {
        const stubs = {
            sudo: 'shift; exec "$@"',
            uname: "echo Linux x86_64",
            nproc: "echo 2",
            df: "echo Avail; echo 9000MiB",
            systemctl: "exit 3",
            stat: "case $3 in /run/*) echo directory ;; *) echo cgroup2fs ;; esac",
            cat: String.raw`case $1 in
                */machine-id) echo ${number} ;;
                */meminfo) echo "MemTotal:        4000000 kB" ;;
                */route) printf 'Iface\neth0\t0000000A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n' ;;
                */fib_trie) printf '  |-- 10.0.0.0\n   /24 link UNICAST\n  |-- 10.0.0.${number}\n   /32 host LOCAL\n' ;;
            esac`,
        };
        for (const [name, body] of Object.entries(stubs)) {
            stub(`srv${number}/${name}`, body);
        }
        return SshServer.start({
            authorizedKey: key.public,
            environment: { PATH: `${folder}/srv${number}:/usr/bin:/bin`, SHLVL: "1" },
        });
    }

    function trust(known: readonly Pick<SshServer, "port" | "hostKey">[]): void {
        writeIn(folder, "known_hosts", known.map(({ port, hostKey }) => `[127.0.0.1]:${port} ${hostKey}\n`).join(""));
        execFileSync("ssh-keygen", ["-H", "-f", join(folder, "known_hosts")], { stdio: "ignore" });
    }

    async function cli(line: string, expected: number | undefined): Promise<string> {
        const { exitCode, all } = await execa(process.execPath, [join(packageRoot, "cli/bin.js"), ...line.split(" ")], {
            cwd: join(folder, "project"),
            env: {
                PATH: `${folder}/bin:${process.env["PATH"] ?? ""}`,
                HOME: folder,
                TMPDIR: folder,
                SSH_ASKPASS: `${folder}/bin/askpass`,
            },
            extendEnv: false,
            // Without a terminal.
            detached: true,
            stdin: "ignore",
            all: true,
            reject: false,
        });
        assert.equal(exitCode, expected, all);
        return all;
    }

    function config(): ClusterConfig {
        const file = readStackFile("prod", read("project/Pulumi.prod.yaml"));
        return file.config ?? assert.fail(file.problems.join("\n"));
    }

    function stub(file: string, body: string): void {
        writeIn(folder, file, `#!/bin/sh\n${body}\n`);
    }

    function read(file: string): string {
        return readFileSync(join(folder, file), "utf8");
    }
});
