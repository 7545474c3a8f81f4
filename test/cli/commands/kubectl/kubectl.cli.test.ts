import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import {
    checkoutWithCluster,
    exportedComponent,
    exportedProgram,
    exportedState,
    inShop,
    outputsWithAccess,
} from "../../../support/clusterStack";
import type { ScriptFolder } from "../../../support/scriptFolder";

describe("pulumi-kubeadm kubectl", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = checkoutWithCluster(outputsWithAccess());
        folder.stub("kubectl", 'cat "$2"; exit 7');
    });

    afterEach(() => {
        folder.remove();
    });

    it("passes on all arguments after its own options and the exit code, without calling Pulumi", () => {
        folder.write(".state/dev/kubeconfig", "saved");

        const run = folder.bash("pulumi-kubeadm kubectl --stack dev -n web exec pod --cluster x -- ls -h --help");

        assert.deepEqual([run.status, run.stdout, run.stderr], [7, "saved", ""]);
        assert.deepEqual(folder.calls(""), [
            `kubectl --kubeconfig ${folder.path}/.state/dev/kubeconfig -n web exec pod --cluster x -- ls -h --help`,
        ]);
    });

    const running = exportedProgram({ facts: { kubernetesVersion: "1.36.9" } });
    for (const [title, configured, state, expected] of [
        ["the configured version", "1.36.9", "", "1.36.9"],
        ["the running version if none is configured", "", running, "1.36.9"],
        ["the newest version if the configured one is missing", "1.37.1", "", "1.36.10"],
        ["the newest version if the state is damaged", "", running.slice(0, 40), "1.36.10"],
    ] as const) {
        it(`uses the cached binary of ${title}`, () => {
            const architecture = process.arch === "arm64" ? "arm64" : "amd64";
            for (const version of ["1.36.9", "1.36.10"]) {
                folder.write(
                    `cache/mirror/dl.k8s.io/release/v${version}/bin/linux/${architecture}/kubectl`,
                    `#!/bin/sh\necho ${version}\n`,
                );
            }
            folder.write(".state/dev/kubeconfig", "saved");
            folder.write(".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json", state);
            folder.write(
                "Pulumi.dev.yaml",
                configured && `config:\n  pulumi-kubeadm:kubernetesVersion: ${configured}\n`,
            );

            assert.equal(folder.bash("pulumi-kubeadm kubectl version").stdout, `${expected}\n`);
        });
    }

    it("uses the chosen cluster of another project, and removes its kubeconfig", () => {
        const clusters = ["east", "west"].map((name) =>
            exportedComponent(name, outputsWithAccess(1, { kubeconfig: name })),
        );
        folder.write("state", exportedState(...clusters));

        const run = folder.bash(`${inShop} kubectl --cluster west get nodes`);

        assert.deepEqual([run.status, run.stdout, run.stderr], [7, "west\n", ""]);
        assert.deepEqual(readdirSync(join(folder.path, "tmp")), [".keep"]);
        assert.deepEqual(readdirSync(join(folder.path, "my shop")), ["Pulumi.yaml"]);
    });

    it("refuses a stack without a cluster", () => {
        const run = folder.bash("pulumi-kubeadm kubectl get nodes");

        assert.deepEqual(
            [run.status, run.stderr],
            [1, "stack dev has not been deployed from this folder; run npm start\n"],
        );
    });

    it("prints its own help if that is the first argument", () => {
        const run = folder.bash("pulumi-kubeadm kubectl --help");

        assert.equal(run.status, 0);
        assert.match(run.stdout, /^Usage: pulumi-kubeadm kubectl [^]*\nExamples:/);
    });
});
