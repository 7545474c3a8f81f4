import assert from "node:assert/strict";
import { createServer } from "node:net";
import { type ScriptFolder, scriptFolder } from "../../../support/scriptFolder";

const docker = `
case $1 in
info) echo "Debian GNU/Linux 13 [name=seccomp]" ;;
context) echo unix:///var/run/docker.sock ;;
ps) cat "$FOLDER/containers" 2>/dev/null ;;
esac`;

/** Commands that could modify this computer. */
const changing = /^(npm|apt-get|sudo|dockerd|pulumi|docker (pull|run|build|import|create))\b/;

describe("npm start", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        folder.stub("docker", docker);
        ["npm", "apt-get", "curl", "dockerd", "sudo"].forEach((command) => {
            folder.stub(command, "exit 1");
        });
        folder.stub("pulumi", "[[ $1 != version ]] || echo v3.259.0");
        folder.stub("pulumi-language-nodejs", "");
    });

    afterEach(() => {
        folder.remove();
    });

    it("refuses a misspelt stack name, and does nothing", () => {
        folder.write("Pulumi.prod.yaml", "config: {}\n");

        const run = start({ PULUMI_STACK: "prd" });

        assert.equal(run.status, 1);
        assert.equal(
            run.stderr,
            "there is no Pulumi.prd.yaml; did you mean PULUMI_STACK=prod? the stacks are dev, prod; " +
                "choose one with --stack, or create a stack with npx pulumi-kubeadm init\n",
        );
        assert.deepEqual(folder.calls(""), []);
    });

    it("reports all problems at once, before anything is changed", () => {
        folder.write(
            "Pulumi.dev.yaml",
            "secretsprovider: passphrase\nconfig:\n  controlPlaneNodes: 2\n  workerNode: 1\n",
        );
        folder.stub("docker", docker.replace("Debian GNU/Linux 13", "Docker Desktop"));

        const run = start({ PULUMI_BACKEND_URL: "s3://states" });

        assert.equal(run.status, 1);
        const [heading, ...problems] = run.stderr.trim().split("\n");
        assert.equal(heading, "stack dev cannot be started, and nothing was changed:");
        assert.deepEqual(
            problems.map((problem) => problem.trim().slice(0, 40)),
            [
                "the stack's secrets require a passphrase",
                "unknown key workerNode; did you mean wor",
                "controlPlaneNodes: 2 is even, but etcd s",
                "this computer uses Docker Desktop, whose",
            ],
        );
        assert.deepEqual(changes(), []);
    });

    it("does nothing in a project that was renamed", () => {
        folder.write("Pulumi.yaml", "name: shop\n");

        const run = start({});

        assert.equal(run.status, 1);
        assert.match(run.stderr, /\n {2}the project is named shop, .*write "name: pulumi-kubeadm" in Pulumi.yaml/);
        assert.deepEqual(changes(), []);
    });

    it("reports that its port is in use, and what uses it", async () => {
        const server = createServer();
        const port = await new Promise<number>((resolve) => {
            server.listen(0, "127.0.0.1", () => {
                const address = server.address();
                resolve(typeof address === "object" && address !== null ? address.port : 0);
            });
        });
        folder.write("Pulumi.dev.yaml", `config:\n  localApiPort: ${port}\n`);

        const taken = start().stderr;
        folder.write("containers", `shop\t\t127.0.0.1:${port}->80/tcp\n`);
        const takenByContainer = start().stderr;
        server.close();

        assert.match(
            taken,
            new RegExp(`^  localApiPort: ${port} is already in use on this computer; choose another port`, "m"),
        );
        assert.match(
            takenByContainer,
            new RegExp(`: ${port} is already in use on this computer by the container shop; choose`),
        );
    });

    it("says what a first start downloads and how long it takes, before it downloads anything", () => {
        folder.write("Pulumi.dev.yaml", "environment: [elsewhere]\nconfig:\n  pulumi-kubeadm:platform: hosts\n");
        folder.stub("pulumi", "echo v3.0.0");

        assert.match(
            start().stderr,
            /Setup downloads about \d\.\d GB, .* takes about \d+ min\..* could not be downloaded/s,
        );
    });

    function start(env: Record<string, string> = {}) {
        return folder.bash("pulumi-kubeadm up", { PULUMI_KUBEADM_SOURCE: "online", ...env });
    }

    function changes(): string[] {
        return folder.calls("").filter((call) => changing.test(call) && call !== "pulumi version");
    }
});
