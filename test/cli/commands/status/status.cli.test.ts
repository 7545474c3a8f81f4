import assert from "node:assert/strict";
import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Status } from "../../../../cli/commands/status/status";
import {
    checkoutWithCluster,
    exportedComponent,
    exportedProgram,
    exportedState,
    inShop,
    outputsWithAccess,
} from "../../../support/clusterStack";
import type { ScriptFolder } from "../../../support/scriptFolder";
import { stackOutputs } from "../../../support/seenCluster";

const outputs = outputsWithAccess(1, { loginKey: "the login key", adminKey: "the key of the bastion" });

/** Reports a running kubelet and nothing else. */
const reportingSsh = `#!/usr/bin/env bash
cat >/dev/null
printf '%s\\n' $'service\\tkubelet\\tactive\\t1.37.1\\t1.37.1' record end
`;

describe("pulumi-kubeadm status", () => {
    let checkout: ScriptFolder;
    let folder: string;

    beforeEach(() => {
        checkout = checkoutWithCluster(outputs);
        folder = checkout.path;
        write("bin/ssh", reportingSsh);
    });

    afterEach(() => {
        checkout.remove();
    });

    it("queries all machines and reports a problem through its exit code", () => {
        const run = status();

        assert.equal(run.status, 1, run.stderr);
        assert.match(run.stdout, /^dev: \d+ things are wrong\n/);
        assert.match(run.stdout, /\nworker-1 +\? +unknown +1\.37\.1 +1\.37\.1 +- +-\n/);
        assert.match(run.stdout, /\n {2}control-plane-1: kube-apiserver is not running\n/);
        assert.match(run.stdout, /\n {2}cluster: the API server does not answer: /);
        assert.match(run.stdout, /\npage: \.state\/dev\/status\.html\n$/);
        assert.match(read(".state/dev/status.html"), /^<!doctype html>/);
        assert.deepEqual(checkout.calls("pulumi "), [`--cwd ${folder} stack export --show-secrets --stack dev`]);
    });

    it("prints JSON", () => {
        const { stack, exitCode, nodes } = JSON.parse(status("--json").stdout) as {
            stack: string;
            exitCode: number;
            nodes: { name: string }[];
        };

        assert.deepEqual([stack, exitCode, nodes.map(({ name }) => name)], ["dev", 1, ["control-plane-1", "worker-1"]]);
    });

    it("exits with 2 when nothing can be checked", () => {
        write("bin/ssh", "#!/bin/sh\necho 'Connection timed out' >&2; exit 255\n");

        const run = status();

        assert.equal(run.status, 2, run.stderr);
        assert.match(run.stdout, /worker-1: SSH check failed: Connection timed out\n/);
    });

    it("writes the files that ssh needs for this user only, from the stack's outputs", () => {
        write(".state/dev/known_hosts", "an earlier machine");

        status();

        assert.equal(read(".state/dev/login-key"), "the login key\n");
        assert.equal(read(".state/dev/admin-key"), "the key of the bastion\n");
        assert.equal((statSync(join(folder, ".state/dev/admin-key")).mode & 0o777).toString(8), "600");
        assert.equal(
            read(".state/dev/known_hosts"),
            ["load-balancer", "control-plane-1", "worker-1"].map((host) => `${host} ssh-ed25519 AAAA\n`).join(""),
        );
        assert.equal(read(".state/dev/kubeconfig"), outputs.access.kubeconfig);
        assert.equal((statSync(join(folder, ".state/dev/login-key")).mode & 0o777).toString(8), "600");
    });

    it("shows no secret", () => {
        const run = status("--json");

        assert.doesNotMatch(run.stdout + run.stderr + read(".state/dev/status.html"), /the login key|client-key-data/);
    });

    it("works on a stack from before the output access", () => {
        write(
            "state",
            exportedProgram({ ...stackOutputs(1, 1), kubeconfig: outputs.access.kubeconfig, loginKey: "older" }),
        );

        const run = status();

        assert.match(run.stdout, /\nworker-1 +\? +unknown +1\.37\.1 +1\.37\.1 /, run.stderr);
        assert.equal(read(".state/dev/login-key"), "older\n");
    });

    it("works on a component in another project, advises in its terms, and leaves no credentials", () => {
        write("state", exportedState(exportedComponent("east", outputsWithAccess(1, {}, "shop"))));

        const run = checkout.bash(`${inShop} status --json`);

        const { stack, cluster } = JSON.parse(run.stdout) as Status;
        assert.deepEqual([run.status, stack, cluster], [1, "prod", "shop"]);
        for (const shown of [run.stdout, read("my shop/.state/prod/clusters/east/status.html")]) {
            assert.match(shown, /pulumi up/);
            assert.doesNotMatch(shown, /npm (start|run)/);
        }
        assert.deepEqual(readdirSync(join(folder, "my shop/.state/prod"), { recursive: true }).sort(), [
            ".gitignore",
            "clusters",
            "clusters/east",
            "clusters/east/status.html",
        ]);
        assert.deepEqual(readdirSync(join(folder, "tmp")), [".keep"]);
    });

    it("removes the credentials when a signal terminates it", () => {
        write("state", exportedState(exportedComponent("east", outputs)));
        write(
            "bin/ssh",
            '#!/bin/sh\nls >"$FOLDER/seen.$$"; mkdir "$FOLDER/first" && kill -TERM "$PPID"; exec sleep 60\n',
        );

        const run = checkout.bash(`${inShop} status || echo $?; cat "$FOLDER"/seen.*`);

        assert.match(run.stdout, /^143\n[^]*login-key/);
        assert.deepEqual(readdirSync(join(folder, "tmp")), [".keep"]);
    });

    it("lists the clusters if there are two and none is chosen", () => {
        write("state", exportedState(exportedComponent("west", outputs), exportedComponent("east", outputs)));

        const run = checkout.bash(`${inShop} status --json`);

        assert.deepEqual([run.status, run.stdout], [2, ""]);
        assert.equal(run.stderr, "stack prod has 2 clusters; choose one with --cluster: east, west\n");
    });

    const refusals: { title: string; prepare: () => void; args?: string[]; message: RegExp }[] = [
        {
            title: "a stack without a cluster",
            prepare: () => {
                rmSync(join(folder, ".state"), { recursive: true });
            },
            message: /^stack dev has not been deployed from this folder; run npm start\n$/,
        },
        {
            title: "outputs that cannot be read",
            prepare: () => {
                write("bin/pulumi", "#!/bin/sh\necho 'error: no stack named dev' >&2; exit 255\n");
            },
            message: /^pulumi stack export .* failed for stack dev: error: no stack named dev\n$/,
        },
        {
            title: "a cluster that was never completed",
            prepare: () => {
                write("state", exportedProgram({}));
            },
            message: /^the stack's outputs have no clusterName; run npm start to finish setting up the cluster\n$/,
        },
        {
            title: "an invalid option",
            prepare: () => undefined,
            args: ["--certificate-days", "soon"],
            message: /^--certificate-days is soon; it must be a whole number of days, for example 30\n$/,
        },
    ];
    refusals.forEach(({ title, prepare, args = [], message }) => {
        it(`exits with 2 for ${title}`, () => {
            prepare();

            const run = status(...args);

            assert.equal(run.status, 2);
            assert.match(run.stderr, message);
        });
    });

    it("prints its help without a cluster", () => {
        rmSync(join(folder, ".state"), { recursive: true });

        const run = status("--help");

        assert.equal(run.status, 0);
        assert.match(run.stdout, /Exit codes:\n +0 +healthy\n +1 +something is wrong\n +2 /);
    });

    function status(...args: string[]) {
        return checkout.bash(`pulumi-kubeadm status ${args.join(" ")}`);
    }

    function write(path: string, content: string): void {
        checkout.write(path, content);
    }

    function read(path: string): string {
        return checkout.read(path);
    }
});
