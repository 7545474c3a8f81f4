import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const values = { NODE: "cilium", KUBECONFIG_TEXT: "the kubeconfig" };

describe("install-cilium.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("helm");
        node.write("/opt/mirror/linux-amd64/helm", '#!/bin/sh\nexec helm "$@"', 0o755);
        node.write("/opt/mirror/chart", "the chart");
        execFileSync("bash", ["-c", "tar -czf helm linux-amd64 && sha256sum helm chart >SHA256SUMS"], {
            cwd: node.path("/opt/mirror"),
        });
        node.stub("curl", 'url=${!#}; cp "${url#file://}" "${@: -2:1}"');
    });

    it("forgets an interrupted change, then gives Helm the user's values last", () => {
        const run = install();

        assert.equal(run.status, 0, run.stderr);
        assert.match(
            node.calls().join("\n"),
            /delete secrets .*pending-upgrade.*\nuname.*\nhelm upgrade cilium \S+chart --install/,
        );
        assert.ok(node.inputs().endsWith("own: 1\nconfigured: $(text)\n"));
    });

    it("says what Helm refuses, and leaves neither Helm nor the kubeconfig", () => {
        node.stub("helm", "echo 'Error: MTU is no number' >&2; exit 1");

        assert.match(install().stderr, /seen: +Error: MTU is no number/);
        assert.ok(!node.exists("/usr/local/lib/pulumi-kubeadm/helm"));
        assert.ok(!Object.values(node.files()).join().includes(values.KUBECONFIG_TEXT));
    });

    it("applies no chart that was changed", () => {
        node.write("/opt/mirror/chart", "another chart");

        assert.match(install().stderr, /chart has checksum/);
        assert.deepEqual(node.calls("helm"), []);
    });

    function install(): Run {
        return node.run(programScript("install-cilium"), {
            ...values,
            VALUES: "own: 1",
            CONFIGURED_VALUES: "configured: $(text)",
            MIRROR: `file://${node.path("/opt/mirror")}`,
            MIRROR_STAYS: false,
            DOWNLOADS: ["helm amd64 helm - -", "cilium amd64 chart - -"],
        });
    }
});

describe("await-cilium.sh", () => {
    it("waits longer than one node may take while the rollout goes on", () => {
        const run = rollOut(`asked=$(grep --count rollout "$LOG/calls")
            if ((asked < 10)); then echo "$((asked / 2)) of 5"; else echo successfully rolled out; fi`);

        assert.equal(run.status, 0, run.stderr);
    });

    it("names the agent at which it has stopped", () => {
        assert.match(rollOut("echo 1 of 5").stderr, /1 of 5\n +cause: +cilium-b on worker-2: ErrImagePull\n/);
    });

    function rollOut(status: string): Run {
        const node = fakeNode();
        node.stub("kubectl", {
            "rollout status": status,
            "get pods": "echo 'True cilium-a on worker-1: '; echo 'False cilium-b on worker-2: ErrImagePull'",
        });
        return node.run(programScript("await-cilium"), values);
    }
});
