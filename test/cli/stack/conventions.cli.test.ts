import assert from "node:assert/strict";
import type { ScriptFolder } from "../../support/scriptFolder";
import { config, equippedFolder, theirs } from "../../support/userBackend";

const merged = {
    "pulumi-kubeadm:platform": { value: "aws", secret: false },
    "pulumi-kubeadm:httpProxy": { secret: true },
    "kubeadm-policy:levels": { value: '{"all":"mandatory"}', objectValue: { all: "mandatory" }, secret: false },
};

/** A backend that has no stack until it is created. Every `pulumi up` fails with exit code 7. */
const pulumi = `case $* in
version) echo v3.259.0 ;;
*"stack select"*) [[ -e $HOME/created ]] || { echo "error: no stack named 'dev' found" >&2; exit 6; } ;;
*"stack init"*) mkdir -p "$HOME"; touch "$HOME/created"; echo "backend=$PULUMI_BACKEND_URL passphrase=$PULUMI_CONFIG_PASSPHRASE_FILE" >>"$HOME/created" ;;
*"config --json --open"*) echo '${JSON.stringify(merged)}' ;;
*" up "*) exit 7 ;;
esac`;
const online = { PULUMI_KUBEADM_SOURCE: "online" };
const login = `mkdir -p ~/.pulumi; echo '{"current": "file://~"}' >~/.pulumi/credentials.json`;

describe("Pulumi's conventions:", () => {
    let folder: ScriptFolder;
    const init = (before: string, env: Record<string, string>, flags = "") =>
        folder.bash(`${before}; pulumi-kubeadm pulumi stack init ${flags} && cat ~/created`, env);
    const calls = (): string => folder.calls("pulumi").join("\n");

    beforeEach(() => {
        folder = equippedFolder(pulumi);
        folder.write("Pulumi.dev.yaml", config);
    });

    afterEach(() => {
        folder.remove();
    });

    for (const [title, before, env, backend] of [
        ["is used without a login", "true", online, "s3://team"],
        ["ranks above the login", login, online, "s3://team"],
        ["ranks below PULUMI_BACKEND_URL", login, theirs, "s3://states"],
    ] as const) {
        it(`backend.url ${title}`, () => {
            folder.write("Pulumi.yaml", "name: pulumi-kubeadm\nbackend: {url: s3://team}\n");

            const { stdout, stderr } = init(before, env);

            assert.equal(stderr, `creating stack dev in ${backend}\n`);
            assert.doesNotMatch(stdout, /\.state/);
        });
    }

    it("a stack that is in .state despite backend.url stays there, with a warning", () => {
        folder.write("Pulumi.yaml", "name: pulumi-kubeadm\nbackend: {url: s3://team}\n");
        for (const file of ["backend/.pulumi/stacks/pulumi-kubeadm/dev.json", "passphrase", "encryption"]) {
            folder.write(`.state/dev/${file}`, "{}");
        }

        const { status, stderr } = folder.bash("pulumi-kubeadm pulumi stack output", online);

        assert.equal(status, 0, stderr);
        assert.match(stderr, /^warning: .*\.state\/dev\/backend, not at the backend\.url/);
    });

    it("the password of a backend is not printed", () => {
        const { stderr } = init("true", { ...theirs, PULUMI_BACKEND_URL: "postgres://a:word@db/s?password=word" });

        assert.match(stderr, /creating stack dev in postgres:/);
        assert.doesNotMatch(stderr, /word/);
    });

    for (const [backend, env] of [
        ["the user's", theirs],
        ["the built-in", online],
    ] as const) {
        it(`the stack file's secrets provider reaches ${backend} backend`, () => {
            init("echo 'secretsprovider: awskms://a' >>Pulumi.dev.yaml", env);

            assert.match(calls(), /stack init dev --secrets-provider=awskms:\/\/a$/m);
        });
    }

    it("the flags of stack init reach Pulumi, and are refused once the stack exists", () => {
        const flags = "--secrets-provider awskms://a --teams ops";
        init("true", theirs, flags);

        assert.ok(calls().endsWith(`stack init dev ${flags}`), calls());
        assert.match(init("true", theirs, flags).stderr, /exists already.*change-secrets-provider/);
    });

    it("a local cluster gets a passphrase after pulumi login --local", () => {
        folder.write("Pulumi.dev.yaml", "config: {}\n");

        assert.match(init(login, online).stdout, /^backend= passphrase=.*\.state\/dev\/passphrase$/m);
    });

    it("the platform and the policies may come from an ESC environment", () => {
        folder.write("Pulumi.dev.yaml", "environment: [clusters/prod]\n");
        folder.stub("docker", "exit 1");

        const { status, stderr } = folder.bash("pulumi-kubeadm up", theirs);

        assert.equal(status, 7, stderr);
        assert.deepEqual(folder.calls("docker"), []);
        assert.match(calls(), / up .*--policy-pack /);
    });
});
