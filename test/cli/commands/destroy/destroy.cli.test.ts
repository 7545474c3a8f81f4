import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { writeIn } from "../../../support/writeIn";

const repository = join(__dirname, "../../../..");
const stackFile = ".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json";
const theirs = { PULUMI_BACKEND_URL: "s3://states" };
const destroyed = ["destroy --yes --skip-preview --stack dev --skip-plugin-pre-install", "stack rm --yes"];

/** A fake pulumi. The user's backend has the stack if the file `theirs` exists. */
const pulumi = String.raw`
[[ $1 != version ]] || { echo v3.259.0; exit; }
[[ $* != *"stack select"* || $* == *--create* || -e $FOLDER/theirs ]] || { echo "error: no stack named 'dev' found" >&2; exit 6; }`;

describe("npm stop", () => {
    let folder: string;

    beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), "stop-"));
        ["cli", "scripts", "package.json", "Pulumi.yaml", "Pulumi.dev.yaml"].forEach((each) => {
            cpSync(join(repository, each), join(folder, each), { recursive: true });
        });
        ["base", "components", "config", "policy", "node_modules"].forEach((each) => {
            symlinkSync(join(repository, each), join(folder, each));
        });
        write("package-lock.json", '{ "packages": {} }');
        stub("pulumi", pulumi);
        stub("pulumi-language-nodejs", "");
        stub("docker", '[[ $1 != ps && $* != "network ls"* ]] || echo c0ffee');
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("destroys the cluster and removes its local state", () => {
        startedHere();

        const run = stop();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(destroying(), destroyed);
        assert.equal(existsSync(join(folder, ".state")), false);
    });

    const choices: { title: string; env: Record<string, string>; login?: string; named: string }[] = [
        { title: "PULUMI_BACKEND_URL", env: theirs, named: "s3://states" },
        { title: "a login", env: {}, login: "https://pulumi.example", named: "https://pulumi.example" },
        { title: "a token", env: { PULUMI_ACCESS_TOKEN: "pul-1" }, named: "Pulumi Cloud (PULUMI_ACCESS_TOKEN)" },
    ];
    choices.forEach(({ title, env, login, named }) => {
        it(`refuses a backend selected by ${title} if the cluster is in another backend`, () => {
            startedHere();
            write(".pulumi/credentials.json", JSON.stringify({ current: login ?? "" }));

            const run = stop(env);

            assert.equal(run.status, 1);
            assert.ok(
                run.stderr.includes(
                    `the state of stack dev is in ${folder}/.state/dev/backend, but the selected backend is ${named}; ` +
                        `put PULUMI_BACKEND_URL=file://${folder}/.state/dev/backend in front of the command`,
                ),
                run.stderr,
            );
            assert.deepEqual(destroying(), []);
            assert.ok(existsSync(join(folder, stackFile)));
        });
    });

    ["", "?metadata=skip"].forEach((query) => {
        it(`accepts the backend URL that its error suggests${query && `, with ${query}`}`, () => {
            startedHere();
            const env = { PULUMI_BACKEND_URL: `file://${folder}/.state/dev/backend${query}`, PULUMI_ACCESS_TOKEN: "p" };

            assert.equal(stop(env).status, 0);
            assert.equal(existsSync(join(folder, ".state")), false);
        });
    });

    it("refuses to forget a cluster in the user's backend when no backend is selected", () => {
        write(".state/dev/kubeconfig", "the kubeconfig");

        const run = stop();

        assert.equal(run.status, 1);
        assert.match(run.stderr, /If the state is in another backend, run pulumi login or set PULUMI_BACKEND_URL/);
        assert.deepEqual(destroying(), []);
        assert.ok(existsSync(join(folder, ".state/dev/kubeconfig")));
    });

    it("keeps the built-in backend after destroying a stack in another backend", () => {
        ["kubeconfig", "passphrase", "backend/.pulumi/meta.yaml"].forEach((file) => {
            write(`.state/dev/${file}`, "content");
        });
        write("theirs", "");

        const run = stop(theirs);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(destroying(), destroyed);
        assert.deepEqual(readdirSync(join(folder, ".state/dev")).sort(), ["backend", "passphrase"]);
    });

    it("checks Docker before it destroys local machines", () => {
        startedHere();

        stop();

        const seen = calls("").filter((line) => /^docker info|destroy/.test(line));
        const destroy = seen.findIndex((line) => / destroy --yes /.test(line));
        assert.ok(destroy > 0, seen.join("\n"));
        assert.ok(seen.slice(0, destroy).every((line) => line.startsWith("docker info")));
    });

    it("removes containers and networks that an interrupted run never recorded", () => {
        write(".state/dev/passphrase", "content");

        assert.equal(stop().status, 0);
        assert.deepEqual(calls("docker rm"), [" --force --volumes c0ffee"]);
        assert.deepEqual(calls("docker network rm"), [" c0ffee"]);
        assert.equal(existsSync(join(folder, ".state")), false);
    });

    it("keeps local machines when the cluster is on another platform", () => {
        write("Pulumi.dev.yaml", "config:\n  'pulumi-kubeadm:platform': 'aws'\n");
        write(".state/dev/passphrase", "content");

        assert.equal(stop().status, 0);
        assert.deepEqual([...calls("docker rm"), ...calls("docker network rm")], []);
    });

    it("keeps the machines of a cluster that another checkout created", () => {
        const run = stop();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual([...calls("docker rm"), ...calls("docker network rm")], []);
    });

    it("destroys a stack that exists only in the user's backend", () => {
        write("theirs", "");

        assert.equal(stop(theirs).status, 0);
        assert.deepEqual(destroying(), destroyed);
    });

    it("does not create a stack that the user's backend lacks", () => {
        const run = stop(theirs);

        assert.equal(run.status, 0, run.stderr);
        assert.match(run.stdout, /^done; /);
        assert.deepEqual(calls(`pulumi --cwd ${folder} `), ["--non-interactive stack select dev"]);
    });

    it("fails if the backend is unreachable", () => {
        write(".state/dev/login-key", "the login key");
        stub("pulumi", '[[ $1 == version ]] && echo v3.259.0 || { echo "error: no such bucket"; exit 255; }');

        const run = stop(theirs);

        assert.equal(run.status, 1);
        assert.match(run.stderr, /cannot tell whether stack dev exists, so nothing was done: error: no such bucket\n$/);
        assert.equal(run.stdout, "");
        assert.ok(existsSync(join(folder, ".state/dev/login-key")));
    });

    for (const [argument, status, expected] of [
        ["--help", 0, /^Usage: pulumi-kubeadm destroy/],
        ["--stack", 1, /argument missing/],
        ["staging", 1, /too many arguments/],
        ["--force", 1, /unknown option '--force'/],
        ["--stack=staging", 0, /no Pulumi state was found for stack staging/],
        ["--stack=..", 1, /"\.\." is not a stack name/],
        ["--stack=", 1, /"" is not a stack name/],
    ] as const) {
        it(`leaves stack dev alone with ${argument}`, () => {
            startedHere();

            const run = stop({}, "--online", argument);

            assert.equal(run.status, status);
            assert.match(run.stdout + run.stderr, expected);
            assert.deepEqual(calls("pulumi"), []);
            assert.ok(existsSync(join(folder, stackFile)));
        });
    }

    describe("of a cluster on existing machines", () => {
        function deployed(adoption: string | undefined, provider = "passphrase"): void {
            const outputs = adoption === undefined ? {} : { facts: { adoption } };
            const resources = [{ urn: "stack", type: "pulumi:pulumi:Stack", outputs }];
            write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: hosts\n  pulumi-kubeadm:adoption: manage\n");
            write("exported", JSON.stringify({ deployment: { resources, secrets_providers: { type: provider } } }));
            stub(
                "pulumi",
                `${pulumi}\ncase $* in *"stack export"*) cat "$FOLDER/exported" ;; *"stack import"*) cat >"$FOLDER/imported" ;; esac`,
            );
            startedHere();
        }

        for (const [title, adoption, flags, env] of [
            ["with --keep-cluster", "manage", ["--keep-cluster"], {}],
            ["if npm consumed --keep-cluster", "manage", [], { npm_config_keep_cluster: "true" }],
            ["until an update has managed the cluster", "observe", [], {}],
            ["if the first update of an adoption failed", undefined, [], {}],
        ] as const) {
            it(`only archives and removes the stack ${title}`, () => {
                deployed(adoption);

                const run = stop(env, ...flags);

                assert.equal(run.status, 0, run.stderr);
                assert.deepEqual(destroying(), ["stack rm --yes"]);
                assert.match(run.stdout, /state\.json[^]*the cluster keeps running/);
                assert.equal(existsSync(join(folder, ".state/dev")), false);
            });
        }

        it("destroys an adopted cluster that is managed", () => {
            deployed("manage");

            assert.equal(stop().status, 0);
            assert.deepEqual(destroying(), destroyed);
        });

        it("empties a stack in Pulumi Cloud, whose key the archive needs", () => {
            deployed("manage", "service");

            assert.equal(stop({}, "--keep-cluster").status, 0);
            assert.deepEqual(destroying(), []);
            assert.match(readFileSync(join(folder, "imported"), "utf8"), /"resources":\[].*"service"/);
        });

        it("refuses --keep-cluster on another platform", () => {
            startedHere();

            assert.match(stop({}, "--keep-cluster").stderr, /requires platform: hosts/);
            assert.deepEqual(destroying(), []);
        });
    });

    describe("of a cluster on AWS", () => {
        beforeEach(() => {
            write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: aws\n");
            startedHere();
        });

        it("destroys nothing while a controller has load balancers, and lists the objects that own them", () => {
            stub(
                "kubectl",
                `case $* in
                *gateways*) echo 'Gateway shop/door ["gateway.k8s.aws/alb"]' ;;
                *) printf '%s\\n' 'Service default/kubernetes ' 'Service shop/web ["service.k8s.aws/resources"]' \\
                    'Ingress shop/api ["group.ingress.k8s.aws/all"]' ;;
                esac`,
            );

            const run = stop();

            assert.equal(run.status, 1);
            assert.match(run.stderr, /left behind: Service shop\/web, Ingress shop\/api, Gateway shop\/door\. /);
            assert.deepEqual(destroying(), []);
            assert.ok(existsSync(join(folder, stackFile)));
        });

        it("destroys a cluster without load balancers or the Gateway API", () => {
            stub("kubectl", "[[ $* != *gateways* ]] && echo 'Service default/kubernetes '");

            assert.doesNotMatch(stop().stderr, /load balancers/);
            assert.deepEqual(destroying(), destroyed);
        });

        it("destroys an unreachable cluster, and warns of leftover load balancers", () => {
            stub("kubectl", "exit 1");

            assert.match(stop().stderr, /load balancers that have the tag elbv2\.k8s\.aws\/cluster: dev\n/);
            assert.deepEqual(destroying(), destroyed);
        });
    });

    function startedHere(): void {
        write(stackFile, "{}");
        ["passphrase", "kubeconfig", "encryption"].forEach((file) => {
            write(`.state/dev/${file}`, "content");
        });
    }

    function stop(env: Record<string, string> = {}, ...args: string[]) {
        return spawnSync(process.execPath, ["cli/bin.js", "destroy", ...args], {
            cwd: folder,
            encoding: "utf8",
            env: {
                HOME: folder,
                FOLDER: folder,
                PATH: [join(folder, "bin"), process.env["PATH"]].join(delimiter),
                PULUMI_KUBEADM_CACHE: join(folder, "cache"),
                PULUMI_KUBEADM_SOURCE: "online",
                ...env,
            },
        });
    }

    /** The destroy and stack rm calls, without backend-specific flags. */
    function destroying(): string[] {
        return calls(`pulumi --cwd ${folder} `).flatMap(
            (line) => /^(destroy .*-install|stack rm --yes)/.exec(line)?.slice(1) ?? [],
        );
    }

    function calls(prefix: string): string[] {
        const file = join(folder, "calls");
        return (existsSync(file) ? readFileSync(file, "utf8") : "")
            .split("\n")
            .filter((line) => line.startsWith(prefix))
            .map((line) => line.slice(prefix.length));
    }

    function stub(command: string, body: string): void {
        write(`bin/${command}`, `#!/usr/bin/env bash\necho "${command} $*" >>"$FOLDER/calls"\n${body}\n`);
    }

    function write(path: string, content: string): void {
        writeIn(folder, path, content);
    }
});
