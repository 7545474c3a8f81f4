import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { checkBeforeUp } from "../../../../cli/setup/checks/main";
import { passphraseProblem } from "../../../../cli/setup/checks/passphrase";
import { Sandbox, stderrOf } from "../sandbox";

const docker = `
case $1 in
info) echo "Debian GNU/Linux 13 [name=seccomp]" ;;
context) echo unix:///var/run/docker.sock ;;
ps) cat "$FOLDER/containers" 2>/dev/null ;;
esac`;

describe("the checks before an update", () => {
    const sandbox = new Sandbox();

    beforeEach(() => {
        sandbox.stub("docker", docker);
    });

    it("report all problems at once", async () => {
        sandbox.write(
            "Pulumi.dev.yaml",
            "secretsprovider: passphrase\nconfig:\n  controlPlaneNodes: 2\n  workerNode: 1\n",
        );
        sandbox.stub("docker", docker.replace("Debian GNU/Linux 13", "Docker Desktop"));
        process.env["PULUMI_BACKEND_URL"] = "s3://states";

        await assert.rejects(
            check(),
            /^Error: stack dev cannot be started, and nothing was changed:\n {2}the stack's secrets require a passphrase; .*\n {2}unknown key workerNode.*\n {2}controlPlaneNodes: 2 .*\n {2}this computer uses Docker Desktop, .*$/,
        );
    });

    it("accept Docker Desktop with localSshPort, even beside another problem", async () => {
        sandbox.write("Pulumi.dev.yaml", "config: { localSshPort: 16022, controlPlaneNodes: 2 }\n");
        sandbox.stub("docker", docker.replace("Debian GNU/Linux 13", "Docker Desktop"));

        await assert.rejects(check(), /changed:\n {2}controlPlaneNodes: 2 .*$/);
    });

    it("refuse to use Docker for a stack that has zones but no platform", async () => {
        sandbox.write("Pulumi.dev.yaml", "config: { awsZones: [eu-west-1a] }\n");

        await assert.rejects(check(), /\n {2}platform: is not set.*"platform: aws"/);
    });

    it("refuse a project that was renamed", async () => {
        sandbox.write("Pulumi.yaml", "name: shop\n");

        await assert.rejects(check(), /\n {2}the project is named shop, /);
    });

    it("report a port that is in use, and the container that uses it", async () => {
        const server = createServer().listen(0, "127.0.0.1").unref();
        await once(server, "listening");
        const { port } = server.address() as AddressInfo;
        sandbox.write("Pulumi.dev.yaml", `config:\n  localApiPort: ${port}\n`);

        await assert.rejects(
            check(),
            new RegExp(`^  localApiPort: ${port} is already in use on this computer; choose`, "m"),
        );
        sandbox.write("containers", `shop\t\t127.0.0.1:${port}->80/tcp\n`);
        await assert.rejects(check(), /is already in use on this computer by the container shop; choose/);
        server.close();
    });

    it("check the ingress ports only if ingress is on", async () => {
        sandbox.write(".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json", "{}");
        const own = "load-balancer\tpulumi-kubeadm-dev\t127.0.0.1:16443->6443/tcp\n";
        sandbox.write("containers", `${own}shop\t\t127.0.0.1:18080->80/tcp, 0.0.0.0:18443->443/tcp\n`);
        assert.equal(await check(), "");

        sandbox.write("Pulumi.dev.yaml", "config: { ingress: traefik }\n");

        await assert.rejects(check(), /localHttpPort: 18080 is already in use.*\n {2}localHttpsPort: 18443 is already/);
    });

    it("find nothing wrong with the stack's own running cluster", async () => {
        sandbox.write(".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json", "{}");
        sandbox.write(
            "containers",
            "pulumi-kubeadm-dev-load-balancer\tpulumi-kubeadm-dev\t127.0.0.1:16443->6443/tcp\n",
        );

        assert.equal(await check(), "");
    });

    it("protect the machines of a cluster whose state is elsewhere", async () => {
        sandbox.write("containers", "pulumi-kubeadm-dev-worker-1\tpulumi-kubeadm-dev\t\n");

        await assert.rejects(
            check(),
            /the cluster pulumi-kubeadm-dev runs on this computer \(1 containers\), but its Pulumi state is not in/,
        );
    });

    it("do not use Docker for other platforms", async () => {
        sandbox.write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: aws\n");
        sandbox.stub("docker", "exit 1");

        assert.doesNotMatch(await check().catch(String), /Docker/);
        assert.deepEqual(sandbox.calls("docker"), []);
    });

    const required = /^the stack's secrets require a passphrase; set PULUMI_CONFIG_PASSPHRASE_FILE or /;
    const [cloud, bucket] = [{ PULUMI_ACCESS_TOKEN: "pul-1" }, { PULUMI_BACKEND_URL: "s3://a" }];
    const passphrases = [
        { title: "Pulumi Cloud needs none", env: cloud },
        { title: "a key service needs none", env: bucket, file: "secretsprovider: awskms://a" },
        { title: "an empty one counts", env: { ...bucket, PULUMI_CONFIG_PASSPHRASE: "" } },
        { title: "a bucket needs one", env: bucket, config: "platform: aws", expected: required },
        { title: "a new local cluster gets a generated one", env: bucket },
        {
            title: "a local cluster with a salt needs one",
            env: bucket,
            file: "encryptionsalt: v1:a",
            expected: required,
        },
        { title: "a stack with a salt needs one", env: cloud, file: "encryptionsalt: v1:a", expected: required },
        { title: "Pulumi prompts on a terminal", env: bucket, file: "encryptionsalt: v1:a", isTerminal: true },
        {
            title: "its file must exist",
            env: { PULUMI_CONFIG_PASSPHRASE_FILE: "/nowhere" },
            expected: /^PULUMI_CONFIG_PASSPHRASE_FILE points to \/nowhere, which cannot be read$/,
        },
    ];
    for (const { title, env, config = "", file = "", isTerminal = false, expected = /^$/ } of passphrases) {
        it(`ask for a passphrase before Pulumi does: ${title}`, () => {
            sandbox.write("Pulumi.dev.yaml", `config: {${config}}\n${file}\n`);
            Object.assign(process.env, env);

            assert.match(passphraseProblem(sandbox.stack, isTerminal) ?? "", expected);
        });
    }

    /** Runs the checks and returns the notes that they print. */
    function check(): Promise<string> {
        const source = { mode: "online", reason: "as requested" } as const;
        return stderrOf(() => checkBeforeUp(sandbox.stack, sandbox.summary, source, { work: [], problems: [] }));
    }
});
