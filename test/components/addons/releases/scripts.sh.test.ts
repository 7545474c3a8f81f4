import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import type { Value } from "../../../../components/machine/script";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const KUBECONFIG_TEXT = "the kubeconfig";

describe("the scripts of releases", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("helm", 'echo notes; cat "$3" "${@: -3:1}" "${!#}" >>"$LOG/inputs"');
        node.write("/opt/mirror/linux-amd64/helm", '#!/bin/sh\nexec helm "$@"', 0o755);
        node.write("/opt/mirror/addon", "the addon\n");
        execFileSync("bash", ["-c", "tar -czf helm linux-amd64 && sha256sum helm addon >SHA256SUMS"], {
            cwd: node.path("/opt/mirror"),
        });
        node.stub("curl", 'url=${!#}; cp "${url#file://}" "${@: -2:1}"');
    });

    describe("install-chart.sh", () => {
        const install = (values: Record<string, Value> = {}): Run =>
            withMirror("install-chart", {
                RELEASE: "app",
                NAMESPACE: "shop",
                ARCHIVE: "",
                VALUES: ["own: 1", "secret: $(hunter2)"],
                FLAGS: ["--timeout=1s"],
                KUBECONFIG_TEXT,
                ...values,
            });

        for (const [title, values, content] of [
            ["a pinned chart", {}, "the addon"],
            ["a chart that only the mirror pins", { PINS: [] }, "the addon"],
            ["a local archive", { PINS: [], ARCHIVE: btoa("local\n") }, "local"],
        ] as const) {
            it(`deletes pending revisions, then installs ${title} with its values in order`, () => {
                const run = install(values);

                assert.equal(run.status, 0, run.stderr);
                assert.match(
                    node.calls().join("\n"),
                    /delete secrets .*pending-upgrade.*\nhelm upgrade app \S+ --install/s,
                );
                assert.ok(node.inputs().endsWith(`${content}\nown: 1\nsecret: $(hunter2)\n`), node.inputs());
                assert.doesNotMatch(run.stdout + node.calls().join(), /notes|hunter2/);
            });
        }

        it("reports Helm's error, and leaves no Helm binary or secrets on the machine", () => {
            node.stub("helm", "echo 'Error: invalid MTU' >&2; exit 1");
            const run = install();

            assert.notEqual(run.status, 0);
            assert.match(run.stderr, /Error: invalid MTU/);
            assert.ok(!node.exists("/usr/local/lib/pulumi-kubeadm/helm-app"));
            assert.doesNotMatch(Object.values(node.files()).join(), /the kubeconfig|hunter2/);
        });

        it("refuses a chart with the wrong checksum", () => {
            node.write("/opt/mirror/addon", "changed");

            assert.match(install({ PINS: [] }).stderr, /addon has checksum/);
            assert.deepEqual(node.calls("helm"), []);
        });
    });

    describe("fetch-manifests.sh", () => {
        it("prints a file as one line", () => {
            const [, packed = ""] = /^manifest (.+)$/m.exec(withMirror("fetch-manifests", {}).stdout) ?? [];

            assert.equal(gunzipSync(Buffer.from(packed, "base64")).toString(), "the addon\n");
        });

        it("refuses a mirrored file that does not match the pinned checksum", () => {
            const run = withMirror("fetch-manifests", { PINS: ["a".repeat(64)] });

            assert.notEqual(run.status, 0);
            assert.match(run.stderr, /the mirror has another version/);
        });
    });

    describe("run-kubectl.sh", () => {
        const kubectl = (ARGUMENTS: string[], SAVES_EDIT = false): Run =>
            node.run(programScript("run-kubectl"), {
                NODE: "app",
                ARGUMENTS,
                INPUT: "$(input)",
                SAVES_EDIT,
                KUBECONFIG_TEXT,
            });

        it("forwards stdin, stdout, stderr and the exit status", () => {
            node.stub("kubectl", "echo partial; echo invalid >&2; exit 1");
            const { status, stdout, stderr } = kubectl(["apply", "--filename", "-"]);

            assert.deepEqual([status, stdout, stderr], [1, "partial\n", "invalid\n"]);
            assert.ok(node.inputs().endsWith("$(input)\n"));
        });

        it("lists resources while an aggregated API is down", () => {
            node.stub("kubectl", { "api-resources": "echo pods; exit 1" });
            const run = kubectl(["api-resources"]);

            assert.equal(run.status, 0);
            assert.match(run.stdout, /^pods$/m);
        });

        it("saves an edit instead of printing it", () => {
            node.stub("kubectl", "echo hunter2");

            assert.match(kubectl(["get"], true).stdout, /^app: warning: overwriting.*\n$/);
            assert.ok(Object.values(node.files()).includes("hunter2\n"));
        });
    });

    function withMirror(script: string, values: Record<string, Value>): Run {
        return node.run(programScript(script), {
            NODE: "admin",
            MIRROR: `file://${node.path("/opt/mirror")}`,
            MIRROR_STAYS: false,
            DOWNLOADS: ["helm amd64 helm - -", "addon-0 amd64 addon - -"],
            PINS: [createHash("sha256").update("the addon\n").digest("hex")],
            ...values,
        });
    }
});
