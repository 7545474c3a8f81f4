import assert from "node:assert/strict";
import { overSsh } from "../../../../components/machine/overSsh";
import { checkoutWithCluster, exportedSecret, exportedState, outputsWithAccess } from "../../../support/clusterStack";
import { someValues } from "../../../support/programScripts";
import type { ScriptFolder } from "../../../support/scriptFolder";

/** Runs collect-logs.sh on the folder `machine`. All machines but control-plane-1 are dead. */
const ssh = `
[[ $* == *"@control-plane-1 "*"-- logs" && $(<login-key) == "the login key of dev" ]] || { echo "No route to host" >&2; exit 255; }
sed -E "s# /(etc|var)/# $FOLDER/machine/\\1/#g" | bash -s`;
const root = { urn: "urn:root", type: "pulumi:pulumi:Stack" };
const token = {
    urn: "urn:token",
    parent: root.urn,
    type: "random:index/randomPassword:RandomPassword",
    outputs: { result: exportedSecret("abcdefhidden0123456789") },
};

describe("pulumi-kubeadm logs", () => {
    let folder: ScriptFolder;

    /** Each line of the archive, after its file's path. */
    function collect(): string {
        const run = folder.bash('tar -xzf "$(pulumi-kubeadm logs)" -C tmp; cd tmp/logs-dev-*; grep -r . *');
        assert.equal(run.status, 0, run.stderr);
        assert.doesNotMatch(run.stdout + run.stderr, /hidden|login key/);
        return run.stdout;
    }

    beforeEach(() => {
        folder = checkoutWithCluster({});
        folder.write("state", exportedState({ ...root, outputs: outputsWithAccess() }, token));
        folder.write("Pulumi.dev.yaml", "config:\n  workerNodes: 1 # hidden\n  hostsKey: hidden\n");
        folder.write(
            "settings",
            JSON.stringify({ "p:addonSecrets": { objectValue: { a: { b: "hidden-pin" } }, secret: true } }),
        );
        folder.stub(
            "pulumi",
            'case $* in *"stack export"*) cat state ;; *"config --json --show-secrets"*) cat settings ;; esac',
        );
        folder.stub("ssh", ssh);
        folder.stub("journalctl", 'echo "started with hidden-pin and the login key of dev"');
        for (const name of ["kubectl", "kubeadm", "kubelet", "containerd", "runc", "systemctl", "ip", "ss", "df"]) {
            folder.stub(name, 'echo "$@"');
        }
        folder.write("machine/etc/kubernetes/admin.conf", "hidden");
        folder.write("machine/var/log/pulumi-kubeadm/init.log", "init hidden0123456789");
        folder.write("machine/var/log/pods/shop_web_1/web/0.log", "hidden");
        folder.write(
            "machine/var/log/pods/kube-system_kube-apiserver-a_1/api/0.log",
            "T stderr F serving\nT stdout F hidden\n",
        );
    });

    afterEach(() => {
        folder.remove();
    });

    it("collects from the machines that answer, without secrets", () => {
        const lines = collect();

        for (const expected of [
            /^versions.txt:pulumi-kubeadm: \d/m,
            /^config.yaml:workerNodes: 1$/m,
            /^status.txt:.*worker-1/m,
            /^problems.txt:worker-1: No route to host$/m,
            /^machines\/control-plane-1\/journal\/kubelet.log:started with \[redacted\]/m,
            /steps\/init.log:init \[redacted\]$/m,
            /cluster\/events.txt:.* get events/,
            /api\/0.log:T stderr F serving/,
        ]) {
            assert.match(lines, expected);
        }
    });

    const login = { NODE: "first", LOGIN: "ops@control-plane-1", LOGIN_KEY: "the login key of dev", BASTION: "" };
    const connection = { host: "control-plane-1", privateKey: login.LOGIN_KEY };
    for (const [name, type, inputs] of [
        [
            "first",
            "command:local:Command",
            { stdin: exportedSecret(overSsh.pack({ ...someValues(overSsh), ...login })) },
        ],
        ["control-plane-1", "command:remote:Command", { connection: exportedSecret(connection) }],
    ] as const) {
        it(`finds a machine in a ${type} after a failed first update`, () => {
            const step = { urn: `kubeadm:platforms:HostMachine$${type}::a`, parent: root.urn, type, inputs };
            folder.write("state", exportedState(root, token, step));

            assert.match(collect(), new RegExp(`^machines/${name}/steps/init.log`, "m"));
        });
    }

    it("collects no logs if it cannot read the secrets to remove", () => {
        folder.write("settings", "hidden");

        const lines = collect();

        assert.match(lines, /^problems.txt:no logs were collected/m);
        assert.doesNotMatch(lines, /^machines/m);
    });

    it("overwrites no file", () => {
        const run = folder.bash("pulumi-kubeadm logs -o Pulumi.dev.yaml");

        assert.match(run.stderr, /^--output: .* exists/);
        assert.deepEqual([run.status, folder.calls("")], [1, []]);
    });
});
