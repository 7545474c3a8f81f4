import assert from "node:assert/strict";
import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { project } from "../../support/cluster";
import { Command, run } from "../../support/command";
import { Minio } from "../../support/minio";

describe("a new clone of someone who is logged in to Pulumi", function () {
    this.bail(true);
    const home = mkdtempSync(join(tmpdir(), "logged-in-"));
    const folder = join(home, "clone");
    const environment: NodeJS.ProcessEnv = { ...process.env, PULUMI_HOME: join(home, ".pulumi") };
    const npm = (...args: string[]): Command => new Command("npm", ["--silent", ...args], { folder, environment });
    const pulumi = (...args: string[]): Promise<string> => run("pulumi", args, { folder, environment });
    const minio = new Minio("127.0.0.1");
    let snapshot: string;

    before(async () => {
        await run("git", ["clone", "--quiet", project, folder]);
        // This is `pulumi login --local` for another home folder.
        await pulumi("login", `file://${home}`);
    });

    after(async () => {
        await npm("stop").finished;
        await minio.remove();
        rmSync(home, { recursive: true });
    });

    it("creates the quick start's cluster in that backend, and says so", async () => {
        const { code, output } = await npm("start").finished;

        assert.equal(code, 0, output);
        assert.ok(output.includes(`creating stack dev in file://${home}`), output);
        assert.equal((await npm("run", "kubectl", "--", "get", "nodes").succeeds()).match(/ Ready /g)?.length, 5);
    });

    it("deploys the example app", async () => {
        const [, url = ""] = /^Open (\S+)/m.exec(await npm("run", "app").succeeds()) ?? [];

        await run("curl", ["--fail", "--silent", "--retry", "6", "--retry-all-errors", url]);
    });

    it("leaves no stack, salt or passphrase after npm stop", async () => {
        const backup = (await npm("run", "backup").succeeds()).trim();
        cpSync(resolve(folder, dirname(backup)), home, { recursive: true });
        snapshot = join(home, basename(backup));

        await npm("stop").succeeds();

        assert.deepEqual(JSON.parse(await pulumi("stack", "ls", "--all", "--json")), []);
        assert.doesNotMatch(readFileSync(join(folder, "Pulumi.dev.yaml"), "utf8"), /encryptionsalt/);
        assert.ok(!existsSync(join(folder, ".state")));
    });

    it("keeps the state on the S3 server that backend.url names", async () => {
        writeFileSync(join(home, "ca.pem"), await minio.create());
        const { accessKeyId, secretAccessKey } = await minio.login("team", "s3:*");
        Object.assign(environment, {
            AWS_ACCESS_KEY_ID: accessKeyId,
            AWS_SECRET_ACCESS_KEY: secretAccessKey,
            AWS_CA_BUNDLE: join(home, "ca.pem"),
            AWS_EC2_METADATA_DISABLED: "true",
        });
        const url = `s3://backups?endpoint=${minio.endpoint}&use_path_style=true&region=us-east-1`;
        appendFileSync(join(folder, "Pulumi.yaml"), `backend:\n  url: ${url}\n`);
        writeFileSync(join(folder, "Pulumi.dev.yaml"), "config:\n  controlPlaneNodes: 1\n  workerNodes: 0\n");

        await npm("start").succeeds();

        assert.match(
            await minio.mc("cat", "s3/backups/.pulumi/stacks/pulumi-kubeadm/dev.json"),
            /control-plane-1-settle/,
        );
        assert.ok(!existsSync(join(folder, ".state", "dev", "backend")));
    });

    it("refuses the first cluster's snapshot for the second, although both are named dev", async () => {
        await npm("run", "pulumi", "--", "config", "set", "restoreFrom", snapshot).succeeds();

        assert.match((await npm("run", "review").finished).output, /^dev: refused[^]*another cluster/m);
    });
});
