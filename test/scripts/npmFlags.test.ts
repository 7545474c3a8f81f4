import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeIn } from "../support/writeIn";

const { refusal, refusalWithoutProc } = createRequire(__filename)("../../scripts/npm-flags.js") as {
    refusal: (script: string, argv: string[]) => string | undefined;
    refusalWithoutProc: (env: Record<string, string>) => string | undefined;
};

describe("flags that npm swallows", () => {
    const logged: [script: string, argv: string, corrected: string | undefined][] = [
        ["stop", "stop --stack x", "PULUMI_STACK=x npm stop"],
        ["stop", "--yes stop --force --no-x -- --offline", "npm stop -- --yes --force --no-x --offline"],
        ["start", "start --reviewed r.json", "npm start -- --reviewed r.json"],
        ["start", "start --refresh false", "npm start -- --refresh=false"],
        ["start", "start --dry-run", "npm run review"],
        ["status", "run --loglevel silent status --json", "npm run status -- --json"],
        ["review", "run review --save r.json", "npm run review -- --save r.json"],
        ["kubectl", "run kubectl exec -it web -- sh", "npm run kubectl -- exec -it web -- sh"],
        ["kubectl", "run kubectl apply --force a.yaml", "npm run kubectl -- ARGUMENTS"],
        ["pulumi", "run pulumi config set --secret key value", "npm run pulumi -- ARGUMENTS"],
        ["stop", "--prefix a stop --no-color -- --dry-run", undefined],
        ["npx", "exec --yes --package a.tgz -- pulumi-kubeadm status --stack prod", undefined],
        ["npx", "exec pulumi-kubeadm destroy --stack prod", "npx pulumi-kubeadm ARGUMENTS"],
        ["test", "test a.test.ts", undefined],
    ];
    for (const [script, argv, corrected] of logged) {
        it(`npm ${argv}: ${corrected ?? "runs"}`, () => {
            assert.equal(refusal(script, argv.split(" "))?.split("\n  ")[1], corrected);
        });
    }

    for (const [agent, variable, isRefused] of [
        ["npm/11.19.1", "npm_config_stack", true],
        ["npm/11.19.1", "npm_config_dry_run", true],
        ["npm/11.19.1", "npm_config_registry", false],
        ["npm/9.2.0", "npm_config_globalignorefile", false],
        ["npm/9.2.0", "npm_config_metrics_registry", false],
        ["npm/12.2.0", "npm_config_global_ignore_file", false],
        ["yarn/1.22.22", "npm_config_version_git_tag", false],
    ] as const) {
        it(`${isRefused ? "include" : "do not include"} ${variable} of ${agent} on a system without /proc`, () => {
            const env = { npm_lifecycle_event: "stop", npm_config_user_agent: agent, [variable]: "true" };

            assert.equal(refusalWithoutProc(env) !== undefined, isRefused);
        });
    }

    describe("with the real npm, and no node_modules", () => {
        let folder: string;

        before(() => {
            folder = mkdtempSync(join(tmpdir(), "npm-flags-"));
            for (const file of ["package.json", "cli/bin.js", "scripts/bootstrap.js", "scripts/npm-flags.js"]) {
                cpSync(join(__dirname, "../..", file), join(folder, file));
            }
            writeIn(folder, ".npmrc", "offline=true\nyes=false\nupdate-notifier=false\n");
            writeIn(folder, "scripts/runInOnePiece.js", "module.exports = () => console.log('ran');");
            writeIn(folder, "outer/package.json", '{ "scripts": { "down": "npm --prefix .. stop" } }');
        });

        after(() => {
            rmSync(folder, { recursive: true });
        });

        for (const [command, expected] of Object.entries({
            "npm -s stop --dry-run -y --offline": "npm stop -- --dry-run --yes --offline",
            "npm -s run kubectl get pods -n x": "npm run kubectl -- get pods -n x",
            "npm -s stop --logs-max=0 -y": "npm stop -- ARGUMENTS",
            "NPM_CONFIG_FORCE=true npm -s stop --logs-max=0": "ran",
            "cd outer; npm_config_yes=true npm run --silent down --force": "ran",
        })) {
            it(`${command}: ${expected}`, () => {
                const env = { PATH: process.env["PATH"], HOME: folder, npm_config_update_notifier: "false" };
                const run = spawnSync("sh", ["-c", command], { cwd: folder, env, encoding: "utf8" });

                assert.ok((run.stderr + run.stdout).endsWith(`${expected}\n`), run.stderr);
                assert.equal(run.status, expected === "ran" ? 0 : 2);
            });
        }
    });
});
