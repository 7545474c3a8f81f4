import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { type ScriptFolder, scriptFolder } from "../../../support/scriptFolder";
import { equippedFolder, theirs } from "../../../support/userBackend";

/** A backend that has no stacks until they are created. */
const pulumi = `
[[ $1 != version ]] || { echo v3.259.0; exit; }
[[ $* != *"stack select"* || $* == *--create* ]] || { echo "error: no stack named 'dev' found" >&2; exit 6; }`;

describe("a stack that is missing from the user's backend", () => {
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
        it(`is not created by ${command}`, () => {
            const run = folder.bash(`pulumi-kubeadm pulumi ${command}`, theirs);

            assert.equal(run.status, 1);
            assert.equal(
                run.stderr,
                "there is no stack dev in s3://states; npm start creates it, and npm run pulumi -- stack init creates an empty one. " +
                    "If the stack belongs to an organization, use PULUMI_STACK=ORGANIZATION/dev\n",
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
        it(`is created by ${command}, which writes to it`, () => {
            assert.equal(folder.bash(`pulumi-kubeadm pulumi ${command}`, theirs).status, 0);
            assert.deepEqual(calls(), ["--non-interactive stack select dev", "stack init dev", ...then]);
        });
    });

    it("is passed to pulumi with its organization", () => {
        folder.stub("pulumi", "[[ $1 != version ]] || echo v3.259.0");

        const run = folder.bash("pulumi-kubeadm pulumi preview", { ...theirs, PULUMI_STACK: "acme/dev" });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(calls(), [
            "--non-interactive stack select acme/dev",
            "preview --stack acme/dev --skip-plugin-pre-install",
        ]);
    });

    it("cannot name an organization without a login", () => {
        const run = folder.bash("pulumi-kubeadm pulumi preview", {
            PULUMI_KUBEADM_SOURCE: "online",
            PULUMI_STACK: "acme/dev",
        });

        assert.match(run.stderr, /^acme\/dev names a Pulumi Cloud organization, but you are not logged in; /);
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

    function valueOf(variable: string, env: Record<string, string> = {}): string {
        folder.stub("pulumi-language-nodejs", "");
        folder.stub(
            "pulumi",
            `case $* in version) echo v3.259.0 ;; *whoami) printf %s "\${${variable}-unset}" ;; esac`,
        );
        return folder.bash("pulumi-kubeadm pulumi whoami", { PULUMI_KUBEADM_SOURCE: "online", ...env }).stdout;
    }

    it("connects the program to the engine without a proxy", () => {
        assert.equal(valueOf("no_grpc_proxy"), "127.0.0.1,localhost");
    });

    it("has a passphrase file only if no passphrase is set, since pulumi prefers even an empty one", () => {
        assert.match(valueOf("PULUMI_CONFIG_PASSPHRASE_FILE"), /\/\.state\/dev\/passphrase$/);
        assert.equal(valueOf("PULUMI_CONFIG_PASSPHRASE_FILE", { PULUMI_CONFIG_PASSPHRASE: "" }), "unset");
    });

    it("keeps the backend of a login that only the CLI can decrypt", () => {
        folder.write(".pulumi/credentials.json", JSON.stringify({ $pulumiSecureStore: 1, data: "AAAA" }));

        assert.equal(valueOf("PULUMI_BACKEND_URL"), "unset");
    });

    it("has the stack of --stack, before or after the name of our command", () => {
        folder.write("Pulumi.prod.yaml", "");
        valueOf("PULUMI_STACK");

        for (const line of ["--stack prod pulumi", "pulumi -s prod"]) {
            assert.equal(folder.bash(`pulumi-kubeadm ${line} whoami`, theirs).stdout, "prod");
        }
    });
});

describe("pulumi with the built-in backend", () => {
    const checkpoint = ".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json";
    const lock = ".state/dev/backend/.pulumi/locks/organization/pulumi-kubeadm/dev/1.json";
    let folder: ScriptFolder;
    let state: string;

    beforeEach(() => {
        folder = equippedFolder(`case $* in
            version) echo v3.259.0 ;;
            *"stack rm"*) [[ -e $FOLDER/empty ]] ;;
            *"stack init"*) echo "encryptionsalt: v1:abc" >"$2/Pulumi.dev.yaml" ;;
            *"stack export"*) echo '{"deployment": {"pending_operations": [{"type": "creating"}]}}' ;;
            *"stack import"*) cat >"$FOLDER/imported" ;;
            *"config set"*) echo "added: true" >>"$FOLDER/.state/dev/Pulumi.dev.yaml" ;;
            *" up "*) exit 42 ;;
            esac`);
        state = `${folder.path}/.state/dev`;
        folder.write(".state/dev/passphrase", "old");
    });

    afterEach(() => {
        folder.remove();
    });

    it("creates the stack, and keeps its salt out of the checkout", () => {
        folder.write("Pulumi.dev.yaml", "config: {}");

        assert.equal(run("config set a b").status, 0);

        assert.deepEqual(folder.calls(`pulumi --cwd ${state} `), ["stack init dev"]);
        assert.equal(folder.read(".state/dev/encryption"), "encryptionsalt: v1:abc\n");
        assert.equal(folder.read("Pulumi.dev.yaml"), "config: {}\nadded: true\n");
    });

    it("creates the stack again after an interrupted creation", () => {
        folder.write(checkpoint, "{}");
        folder.write("empty", "");

        assert.equal(run("stack init").status, 0);
        assert.deepEqual(folder.calls(`pulumi --cwd ${state} `), ["stack rm --yes dev", "stack init dev"]);
    });

    it("leaves a stack alone that has resources and no salt", () => {
        folder.write(checkpoint, "{}");

        const { status, stderr } = run("preview");

        assert.equal(status, 1);
        assert.ok(stderr.startsWith(`${state}/encryption is missing, and the state of stack dev cannot be read`));
        assert.deepEqual(folder.calls("pulumi --cwd "), [`${state} stack rm --yes dev`]);
    });

    it("returns pulumi's exit code", () => {
        assert.equal(run("up").status, 42);
    });

    it("removes the lock, half-written files and pending operations of a killed engine", () => {
        killed();

        assert.match(run("preview").stderr, /^an earlier run \(process \d+\) was killed; removing its lock/);
        assert.deepEqual(commands(), ["cancel --yes", "stack export", "stack import", "preview"]);
        assert.equal(folder.read("imported"), '{"deployment":{}}');
        assert.deepEqual(readdirSync(dirname(join(folder.path, checkpoint))), ["dev.json"]);
    });

    it("leaves the lock of a running engine", () => {
        killed(process.pid);

        assert.equal(run("preview").stderr, "");
        assert.deepEqual(commands(), ["preview"]);
        assert.equal(readdirSync(dirname(join(folder.path, checkpoint))).length, 2);
    });

    it("leaves the lock if the stack is in the user's backend", () => {
        folder.write(lock, JSON.stringify({ pid: spawnSync("true").pid, hostname: hostname() }));

        assert.equal(folder.bash("pulumi-kubeadm pulumi preview", theirs).stderr, "");
        assert.deepEqual(commands(), ["--non-interactive stack select dev", "preview"]);
    });

    function killed(pid = spawnSync("true").pid): void {
        folder.write(checkpoint, "{}");
        folder.write(".state/dev/encryption", "encryptionsalt: old\n");
        folder.write(`${checkpoint}.18ea27e77d877cd3.tmp`, "half of it");
        folder.write(lock, JSON.stringify({ pid, username: "admin", hostname: hostname() }));
    }

    function run(args: string) {
        return folder.bash(`pulumi-kubeadm pulumi ${args}`, { PULUMI_KUBEADM_SOURCE: "online" });
    }

    function commands(): string[] {
        return folder.calls(`pulumi --cwd ${folder.path} `).map((line) => line.replace(/ --stack .*/, ""));
    }
});
