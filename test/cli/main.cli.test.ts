import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ScriptFolder } from "../support/scriptFolder";
import { equippedFolder } from "../support/userBackend";

const commands =
    "init up destroy review status repair backup reboot cis conformance mirror import adopt kubeconfig kubectl ssh tunnel logs pulumi".split(
        " ",
    );

describe("pulumi-kubeadm", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = equippedFolder(
            `case $* in *--show-name) echo acme/prod ;; *" preview "* | *" stack export "*) echo '{}' ;; esac`,
        );
        folder.write("own/Pulumi.yaml", "name: shop\nruntime: python\n");
        folder.write("own/src/main.py", "");
    });

    afterEach(() => {
        folder.remove();
    });

    it("lists its commands, and prints its version", () => {
        const listed = [...folder.bash("pulumi-kubeadm --help").stdout.matchAll(/^ {2}(\w+) \[options\]/gm)];
        const { version } = JSON.parse(folder.read("package.json")) as { version: string };

        assert.deepEqual(
            listed.map(([, name]) => name),
            commands,
        );
        assert.equal(folder.bash("pulumi-kubeadm --version").stdout, `${version}\n`);
        assert.equal(folder.bash("pulumi-kubeadm version").stdout, `${version}\n`);
    });

    it("completes a stack's machines in bash", () => {
        folder.write("Pulumi.prod.yaml", "config:\n  hosts: { worker-1: {}, worker-2: {}, admin: {} }\n");

        const run = folder.bash(`eval "$(pulumi-kubeadm completion bash)"
            COMP_WORDS=(pulumi-kubeadm ssh -s prod w) COMP_CWORD=4; _pulumi_kubeadm pulumi-kubeadm; echo "\${COMPREPLY[*]}"`);

        assert.equal(run.stdout, "worker-1 worker-2\n", run.stderr);
    });

    for (const name of commands) {
        it(`explains ${name} with examples and exit codes, outside a project too`, () => {
            const { status, stdout } = folder.bash(`cd /; pulumi-kubeadm ${name} --help`);

            assert.equal(status, 0);
            assert.match(stdout, new RegExp(`Examples:\n  # .+\n  pulumi-kubeadm ${name}[^]*Exit codes:\n  0  `));
            assert.deepEqual(folder.calls(""), []);
        });
    }

    for (const [line, status, expected] of [
        ["pulumi-kubeadm stauts", 2, /Did you mean status\?/],
        ["pulumi-kubeadm start --stack prod", 2, /'start'.* use up\n/],
        ["pulumi-kubeadm upgrade 1.37.3", 2, /kubernetesVersion/],
        ["pulumi-kubeadm tunnel --port 65536", 1, /--port.* 1 to 65535/],
        ["pulumi-kubeadm review --json --markdown", 2, /cannot be used with/],
        ["pulumi-kubeadm status --cwd nowhere", 2, /^--cwd: nowhere is not a folder\n$/],
        ["cd /; pulumi-kubeadm status", 2, /^no Pulumi.yaml in \/ or above/],
        ["PULUMI_STACK='a b' pulumi-kubeadm up", 1, /^"a b" is not a stack name/],
        ["pulumi-kubeadm up --dry-run", 1, /to preview the update, run npm run review/],
        ["pulumi-kubeadm up -ys staging", 1, /^there is no Pulumi.staging.yaml/],
        [
            "pulumi-kubeadm up --cwd own",
            1,
            /this command does not support your own Pulumi program; run pulumi up in .+\/own/,
        ],
        [
            "pulumi-kubeadm -C own destroy",
            1,
            /this command does not support your own Pulumi program; run pulumi destroy in .+\/own/,
        ],
    ] as const) {
        it(`refuses with exit code ${status}: ${line}`, () => {
            const run = folder.bash(line);

            assert.match(run.stderr, expected);
            assert.deepEqual([run.status, run.stdout], [status, ""]);
        });
    }

    it("reviews the selected stack of the user's own project with its backend, from any folder of it", () => {
        const run = folder.bash("cd own/src; pulumi-kubeadm review --json");

        assert.equal(run.status, 0, run.stderr);
        assert.equal((JSON.parse(run.stdout) as { stack: string }).stack, "prod");
        assert.deepEqual(folder.calls(`pulumi --cwd ${folder.path}/own `), [
            "stack export --show-secrets --stack acme/prod",
            "preview --json --show-secrets --save-plan /dev/stdout --stack acme/prod",
        ]);
        assert.ok([".state", "own/.state", "cache"].every((path) => !existsSync(join(folder.path, path))));
    });
});
