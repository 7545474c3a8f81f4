import assert from "node:assert/strict";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";
import { theirs } from "../support/userBackend";

/** A backend that has no stack but those that were made. */
const pulumi = `
[[ $1 != version ]] || { echo v3.259.0; exit; }
[[ $* != *"stack select"* || $* == *--create* ]] || { echo "error: no stack named 'dev' found" >&2; exit 6; }`;

describe("a stack that a backend of the user's does not have", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        folder.stub("pulumi", pulumi);
        folder.stub("pulumi-language-nodejs", "");
    });

    afterEach(() => {
        folder.remove();
    });

    ["preview --diff", "up", "stack output nodes", "config"].forEach((command) => {
        it(`is not made by ${command}`, () => {
            const run = folder.bash(`scripts/pulumi.sh ${command}`, theirs);

            assert.equal(run.status, 1);
            assert.equal(
                run.stderr,
                "there is no stack dev in s3://states; npm start makes it, and npm run pulumi -- stack init an empty one. " +
                    "Is it an organization's, name it: PULUMI_STACK=ORGANIZATION/dev\n",
            );
            assert.deepEqual(calls(), ["--non-interactive stack select dev"]);
        });
    });

    const making = [
        { command: "stack init", then: [] },
        { command: "config set --secret hostsKey x", then: ["config set --secret hostsKey x --stack dev"] },
        { command: "stack import", then: ["stack import --stack dev"] },
    ];
    making.forEach(({ command, then }) => {
        it(`is made by ${command}, which puts something into it`, () => {
            assert.equal(folder.bash(`scripts/pulumi.sh ${command}`, theirs).status, 0);
            assert.deepEqual(calls(), ["stack select --create dev", ...then]);
        });
    });

    it("is named with its organization, and its files without", () => {
        folder.stub("pulumi", "[[ $1 != version ]] || echo v3.259.0");

        const run = folder.bash("scripts/pulumi.sh preview", { ...theirs, PULUMI_STACK: "acme/dev" });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(calls(), [
            "--non-interactive stack select acme/dev",
            "preview --stack acme/dev --skip-plugin-pre-install",
        ]);
    });

    it("has no organization where nobody is logged in", () => {
        const run = folder.bash("scripts/pulumi.sh preview", {
            PULUMI_KUBEADM_SOURCE: "online",
            PULUMI_STACK: "acme/dev",
        });

        assert.match(run.stderr, /^the organization of acme\/dev is in Pulumi Cloud, and you are not logged in; /);
    });

    function calls(): string[] {
        return folder.calls(`pulumi --cwd ${folder.path} `);
    }
});

describe("the environment of pulumi", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    const print = (variable: string): string =>
        `source scripts/environment.sh; use_backend; printf '%s' "\${${variable}-unset}"`;

    it("leads the program to the engine past a proxy", () => {
        assert.equal(folder.bash(print("no_grpc_proxy")).stdout, "127.0.0.1,localhost");
    });

    it("has a file with a passphrase only where there is none, since pulumi takes also an empty one before the file", () => {
        assert.match(folder.bash(print("PULUMI_CONFIG_PASSPHRASE_FILE")).stdout, /\/\.state\/dev\/passphrase$/);
        assert.equal(
            folder.bash(print("PULUMI_CONFIG_PASSPHRASE_FILE"), { PULUMI_CONFIG_PASSPHRASE: "" }).stdout,
            "unset",
        );
    });

    it("is that of the backend that is logged in to, also where only the CLI can read which", () => {
        folder.write(
            ".pulumi/credentials.json",
            JSON.stringify({ $pulumiSecureStore: 1, backend: "os", data: "AAAA" }),
        );

        assert.equal(folder.bash(print("PULUMI_BACKEND_URL")).stdout, "unset");
    });

    for (const { title, file, expected } of [
        { title: "in quotes", file: 'config:\n  "pulumi-kubeadm:platform": "hosts" # ours\n', expected: "hosts" },
        { title: "with a capital", file: "config:\n  pulumi-kubeadm:platform: Local\n", expected: "local" },
        { title: "on Windows", file: "\uFEFFconfig:\r\n  pulumi-kubeadm:platform: local\r\n", expected: "local" },
        { title: "without the project", file: "config:\n  # ours\n    platform: hosts\n", expected: "hosts" },
        { title: "without a value", file: "config:\n  pulumi-kubeadm:platform: # later\n", expected: "default" },
        { title: "as a label alone", file: "config:\n  workerLabels:\n    platform: aws\n", expected: "default" },
    ]) {
        it(`has the platform that the program reads, where it is typed ${title}`, () => {
            folder.write("Pulumi.dev.yaml", file);

            assert.equal(
                folder.bash("source scripts/environment.sh; configured platform default").stdout,
                `${expected}\n`,
            );
        });
    }

    it("is that of Linux alone", () => {
        const run = folder.bash("scripts/pulumi.sh preview", { OSTYPE: "darwin24" });

        assert.equal(run.status, 1);
        assert.match(run.stderr, /^this takes Linux, and darwin24 is another system; /);
    });
});
