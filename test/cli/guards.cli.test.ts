import assert from "node:assert/strict";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { defaultKubernetes } from "../../base/kubernetes";
import { encodeAnnouncement } from "../../components/changes/announcement";
import type { Run } from "../support/fakeNode";
import { fillMirror } from "../support/filledMirror";
import type { ScriptFolder } from "../support/scriptFolder";
import { config, equippedFolder, theirs } from "../support/userBackend";

const checkpoint = ".state/dev/backend/.pulumi/stacks/pulumi-kubeadm/dev.json";
const pulumi = `
case " $* " in
" version ") echo v3.259.0 ;;
*" stack export "*) cat "$FOLDER/export" ;;
*" stack output "*) echo '{}' ;;
*" preview "*) cat "$FOLDER/preview" 2>/dev/null || true ;;
*" destroy "*) [[ -z $DESTROY_FAILS ]] ;;
esac`;
const machines = { urn: "urn::machines", type: "kubeadm:platforms:Hosts" };
const key = { urn: "urn::ca-key", type: "tls" };
const encrypted = "config:\n  hostsKey: { secure: abc }\n";

describe("the guards of the commands", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = equippedFolder(pulumi);
        folder.stub("docker", "[[ $* != 'ps --all'* ]] || echo c0ffee");
    });

    afterEach(() => {
        folder.remove();
    });

    describe("npm stop of hosts, with a stack file that says local", () => {
        beforeEach(started);

        it("asks for the stack's name, whatever npm's settings say", () => {
            assert.match(atTerminal("npm_config_yes=true pulumi-kubeadm destroy", "yes").stdout, /not confirmed/);
            assert.deepEqual(calls("destroy"), []);

            assert.equal(atTerminal("pulumi-kubeadm destroy", "dev").status, 0);
            assert.equal(calls("destroy --yes").length, 1);
            assert.deepEqual(folder.calls("docker rm"), []);
        });

        it("only previews with --dry-run", () => {
            assert.equal(run("pulumi-kubeadm destroy --dry-run").status, 0);
            assert.deepEqual(
                calls("destroy ").map((flags) => flags.split(" ")[0]),
                ["--preview-only"],
            );
            assert.ok(exists(checkpoint));
        });

        it("refuses protected resources", () => {
            exportWith([machines, { ...key, protect: true }]);

            assert.match(
                run("pulumi-kubeadm destroy --yes").stderr,
                /Set "deletionProtection: false" and apply it with npm start/,
            );
            assert.deepEqual(calls("destroy"), []);
        });

        it("archives the complete state after a failed destroy, and hands the passphrase to the next stack", () => {
            const complete = folder.read("export");
            folder.write("Pulumi.dev.yaml", encrypted);
            assert.equal(run("DESTROY_FAILS=1 pulumi-kubeadm destroy").status, 1);
            exportWith([machines]);

            assert.match(atTerminal("pulumi-kubeadm destroy --yes", "").stdout, /kept in .*\.state\/dev@\d+T/);
            assert.equal(folder.read(".state/.dev@stopped/state.json"), complete);
            assert.ok(exists(".state/.dev@stopped/backups/etcd.db"));
            assert.ok(!exists(".state/.dev@stopped/kubeconfig") && !exists(".state/dev"));

            assert.equal(run("pulumi-kubeadm pulumi preview").status, 0);
            assert.equal(folder.read(".state/dev/passphrase"), "old");
            assert.equal(folder.read(".state/dev/encryption"), "encryptionsalt: old\n");
            assert.ok(!exists(".state/.dev@stopped"));
        });
    });

    it("leave the stack in Pulumi Cloud, which has the key of the saved state", () => {
        exportWith([machines], "service");

        assert.equal(folder.bash("pulumi-kubeadm destroy", theirs).status, 0);
        assert.deepEqual(calls("stack rm"), []);
        assert.ok(exists(".state/.dev@stopped/state.json"));
    });

    for (const [isFinal, flags, answer, updates] of [
        [true, "", "no", 0],
        [true, "", "yes", 1],
        [true, "--yes", "", 1],
        [false, "", "", 1],
    ] as const) {
        it(`let npm start ${flags} run ${updates} updates; irreversible: ${isFinal}, answer: "${answer}"`, () => {
            started();
            folder.write("Pulumi.dev.yaml", config);
            folder.write("preview", previewWith(isFinal));

            const { stdout } = atTerminal(`pulumi-kubeadm up --skip-preview --target x ${flags}`, answer);

            assert.equal(calls("up").length, updates, stdout);
            assert.equal(stdout.includes("worker-1: changes"), flags === "");
            assert.equal(calls("preview --target x").length, flags === "" ? 1 : 0);
            assert.equal(stdout.match(/inside this checkout/g)?.length, 1);
        });
    }

    it("report a missing state before they create anything", () => {
        folder.write("Pulumi.dev.yaml", encrypted);

        for (const command of ["up", "pulumi config set a b"]) {
            assert.match(run(`pulumi-kubeadm ${command}`).stderr, /^the state of stack dev is missing: .*\(hostsKey\)/);
        }
        assert.ok(!exists(".state"));
    });

    it("report a missing passphrase", () => {
        started();
        rmSync(join(folder.path, ".state/dev/passphrase"));

        assert.match(run("pulumi-kubeadm pulumi preview").stderr, /^the passphrase of stack dev is missing/);
        assert.ok(!exists(".state/dev/passphrase"));
    });

    it("do not replace containers that an empty state does not know", () => {
        started();
        folder.write("Pulumi.dev.yaml", "config: {}\n");
        folder.stub("curl", "exit 7");
        fillMirror(folder, defaultKubernetes);
        folder.write("scripts/machine-image.sh", "");

        assert.match(run("pulumi-kubeadm up").stderr, /is missing: Docker has containers of the cluster/);
        assert.deepEqual(calls("up"), []);
    });

    it("refuse stack rename", () => {
        assert.match(run("pulumi-kubeadm pulumi stack rename prod").stderr, /^stack rename is not allowed/);
        assert.deepEqual(folder.calls(""), []);
    });

    function started(): void {
        folder.write(checkpoint, "{}");
        folder.write(".state/dev/encryption", "encryptionsalt: old\n");
        for (const file of ["passphrase", "kubeconfig", "backups/etcd.db"]) {
            folder.write(`.state/dev/${file}`, "old");
        }
        exportWith([machines, key]);
    }

    function exportWith(resources: object[], type = "passphrase"): void {
        folder.write("export", JSON.stringify({ deployment: { resources, secrets_providers: { type } } }));
    }

    function run(command: string): Run {
        return folder.bash(command, { PULUMI_KUBEADM_SOURCE: "online" });
    }

    function atTerminal(command: string, answer: string): Run {
        return run(`script --quiet --return --command '${command}' /dev/null ${answer === "" ? "" : `<<<${answer}`}`);
    }

    function calls(command: string): string[] {
        return folder.calls(`pulumi --cwd ${folder.path} ${command}`);
    }

    function exists(path: string): boolean {
        return existsSync(join(folder.path, path));
    }
});

/** The engine's preview of an update that changes one worker. */
function previewWith(irreversible: boolean): string {
    const message = encodeAnnouncement({ effect: { nodes: ["worker-1"], text: "changes", cause: "", irreversible } });
    const steps = [{ op: "update", urn: "urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:Node::worker-1" }];
    return JSON.stringify({ steps, diagnostics: [{ severity: "info", message }] }, undefined, 4);
}
