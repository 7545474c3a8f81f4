import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { checkBeforeUp } from "../../../cli/setup/checks/main";
import { ensureDocker, stopOwnDocker } from "../../../cli/setup/docker";
import { announcePlan, planWork } from "../../../cli/setup/plan";
import { preparePlatform } from "../../../cli/setup/platform";
import { isNewEnough } from "../../../cli/setup/pulumiCli";
import { chooseSource } from "../../../cli/setup/source";
import { useToolchain } from "../../../cli/setup/toolchain";
import { percentOfBar } from "../../../components/mirror/http";
import { Sandbox, stderrOf } from "./sandbox";

const online = { mode: "online", reason: "as requested" } as const;
const sdk = "site/get.pulumi.com/releases/sdk";

describe("the official Pulumi CLI", () => {
    const sandbox = new Sandbox();
    const archive = (system: string): string => `pulumi-v3.259.0-${system}.tar.gz`;
    const downloads = (): string => join(sandbox.path, "cache", "online");
    const firstOnPath = (): string | undefined => process.env["PATH"]?.split(delimiter)[0];

    // PATH has no bash and no GNU coreutils. tar needs gzip, which bsdtar has built in.
    beforeEach(() => {
        sandbox.write(`${sdk}/pulumi/pulumi`, "#!/bin/sh\n");
        const names = ["linux-x64", "darwin-arm64"].map(archive);
        const publish = 'for each; do tar czf "$each" pulumi; done; sha256sum "$@" >pulumi-3.259.0-checksums.txt';
        execFileSync("sh", ["-c", publish, "-", ...names], { cwd: join(sandbox.path, sdk) });
        sandbox.stub("ssh-agent", "");
        const [curl, tar, gzip] = execFileSync("which", ["curl", "tar", "gzip"], { encoding: "utf8" }).split("\n");
        sandbox.stub("curl", `exec ${curl ?? ""} "$@"`);
        sandbox.stub("tar", `exec ${tar ?? ""} "$@"`);
        symlinkSync(gzip ?? "", join(sandbox.path, "bin", "gzip"));
        Object.assign(process.env, { PATH: join(sandbox.path, "bin"), BASE_URL: `file://${sandbox.path}/site` });
        sandbox.write("Pulumi.dev.yaml", "environment: [elsewhere]\nconfig:\n  pulumi-kubeadm:platform: hosts\n");
        sandbox.pretend("linux", "x64");
    });

    it("is planned, downloaded once, and put first on PATH", async () => {
        const plan = await planWork(online, sandbox.summary);
        await useToolchain(online);
        rmSync(join(sandbox.path, "site"), { recursive: true });
        await useToolchain(online);

        assert.match(
            await stderrOf(() => {
                announcePlan(plan);
            }),
            /Setup downloads about 0\.3 GB, needs up to 0\.9 GB of disk and takes about 3 min\./,
        );
        assert.equal(firstOnPath(), join(downloads(), "pulumi-3.259.0"));
        assert.deepEqual(await planWork(online, sandbox.summary), { work: [], problems: [] });
    });

    it("is not downloaded if a suitable one is installed", async () => {
        sandbox.stub("pulumi", "echo v3.256.0");
        sandbox.stub("pulumi-language-nodejs", "");

        await useToolchain(online);

        assert.equal(firstOnPath(), join(sandbox.path, "bin"));
        assert.deepEqual(sandbox.calls("curl"), []);
    });

    it("is suitable from 3.256.0 on", () => {
        const versions = ["v3.256.0", "v3.1000.0\n", "v4.0.0-alpha", "v3.255.9", "v3.99.0", ""];

        assert.deepEqual(versions.map(isNewEnough), [true, true, true, false, false, false]);
    });

    it("is refused if its archive was changed, and nothing of it is kept", async () => {
        appendFileSync(join(sandbox.path, sdk, archive("linux-x64")), "changed");

        await assert.rejects(useToolchain(online), /linux-x64\.tar\.gz does not match its published checksum/);
        assert.deepEqual(readdirSync(downloads()), []);
    });

    it("has curl's progress, and curl's error if the download fails", async () => {
        sandbox.stub("curl", "printf '## 12.5%%\\rcurl: (18) transfer closed\\n' >&2; exit 18");

        assert.deepEqual(["####  12.5%\r#### 47,0%\r", "#=#=#"].map(percentOfBar), [47, undefined]);
        await assert.rejects(
            useToolchain(online),
            /could not be downloaded \(curl: \(18\) transfer closed\); run the same command again, or use --offline/,
        );
    });

    it("survives two downloads at once, and removes only the leftovers of dead processes", async () => {
        const [dead, alive] = [spawnSync("/bin/true").pid, process.ppid].map((pid) => `unfinished.${pid}.abc`);
        [dead, alive].forEach((name) => {
            sandbox.write(`cache/online/${name ?? ""}/part`, "");
        });

        await Promise.all([useToolchain(online), useToolchain(online)]);

        assert.deepEqual(readdirSync(downloads()), ["pulumi-3.259.0", alive]);
    });

    describe("on macOS", () => {
        beforeEach(() => {
            sandbox.pretend("darwin");
        });

        for (const config of ["{ platform: hosts }", "{ platform: aws }", "{}"]) {
            it(`is prepared with curl and tar alone for ${config} and an environment`, async () => {
                sandbox.write("Pulumi.dev.yaml", `environment: [elsewhere]\nconfig: ${config}\n`);
                const { stack, summary } = sandbox;

                const source = await chooseSource(summary);
                await checkBeforeUp(stack, summary, source, await planWork(source, summary));
                await useToolchain(source);
                await preparePlatform(source, summary);
                await stopOwnDocker();

                assert.deepEqual(readdirSync(firstOnPath() ?? ""), ["pulumi"]);
                assert.match(sandbox.calls("tar").join(), /^-xzf \S+darwin-arm64\.tar\.gz -C \S+$/);
            });
        }

        it("needs OpenSSH", async () => {
            rmSync(join(sandbox.path, "bin", "ssh-agent"));

            await assert.rejects(preparePlatform(online, sandbox.summary), /ssh-agent is not on PATH; install OpenSSH/);
        });

        it("is not built", async () => {
            await assert.rejects(
                chooseSource(sandbox.summary, "offline"),
                /^Error: an offline build requires Linux, and this computer runs macOS; use --online/,
            );
        });

        it("is not downloaded for platform local", async () => {
            sandbox.write("Pulumi.dev.yaml", "config: {}\n");
            const refusal =
                /^Error: platform local requires Linux, and this computer runs macOS; use platform hosts or aws/;

            await assert.rejects(planWork(online, sandbox.summary), refusal);
            await assert.rejects(preparePlatform(online, sandbox.summary), refusal);
            await assert.rejects(ensureDocker(), refusal);
        });
    });
});
