import assert from "node:assert/strict";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { checkoutWithCluster, kubeconfigFor, machineAccess, outputsWithAccess } from "../../support/clusterStack";
import type { ScriptFolder } from "../../support/scriptFolder";

const machines = [
    machineAccess("bastion", "bastion", { key: "adminKey" }),
    machineAccess("worker-1", "worker", { bastion: "bastion" }),
];
const access = { machines, kubeconfig: kubeconfigFor("https://127.0.0.1:16443"), adminKey: "the key of the bastion" };
const denies = 'echo "admin@bastion: Permission denied (publickey)." >&2; exit 255';

/** Listens on the forwarded port until it is killed, if it has the bastion's key. */
const forwards = String.raw`
[[ $* =~ \ -L\ 127\.0\.0\.1:([0-9]+):api\.invalid:6443\ .*-i\ admin-key\  ]] || exit 255
[[ -s admin-key ]] || { ${denies}; }
echo $$ >"$FOLDER/tunnel"
exec node --eval 'require("node:net").createServer((socket) => socket.end()).listen(Number(process.argv[1]), "127.0.0.1")' "${"${BASH_REMATCH[1]}"}"`;

describe("the tunnel to a private API server", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = checkoutWithCluster(outputsWithAccess(1, access));
        folder.write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: aws\n");
        folder.write(".state/dev/kubeconfig", access.kubeconfig);
        folder.stub("ssh", forwards);
        folder.stub("kubectl", 'echo "$@"; [[ ! -e $FOLDER/tunnel ]] || kill -0 "$(cat "$FOLDER/tunnel")"');
    });

    afterEach(() => {
        folder.remove();
    });

    it("is opened by status on a fresh checkout with the user's backend", () => {
        rmSync(join(folder.path, ".state"), { recursive: true });

        const run = folder.bash("pulumi-kubeadm status", { PULUMI_BACKEND_URL: "s3://states" });

        assert.doesNotMatch(run.stderr, /Permission denied|cannot open a tunnel/);
        assert.ok(existsSync(join(folder.path, "tunnel")));
    });

    it("is open while kubectl runs, and closed afterwards", () => {
        const run = folder.bash("pulumi-kubeadm kubectl get nodes");

        assert.equal(run.status, 0, run.stderr);
        assert.match(
            run.stdout,
            /^--kubeconfig \S+ --server https:\/\/127\.0\.0\.1:\d+ --tls-server-name 127\.0\.0\.1 get nodes\n$/,
        );
        assert.throws(() => process.kill(Number(folder.read("tunnel")), 0), { code: "ESRCH" });
    });

    it("is not opened if the kubeconfig names the API server itself", () => {
        folder.write("outputs", JSON.stringify(outputsWithAccess(1, { machines })));

        const run = folder.bash("pulumi-kubeadm kubectl get nodes");

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(folder.calls("ssh"), []);
    });

    it("fails with the error of ssh", () => {
        folder.stub("ssh", denies);

        const run = folder.bash("pulumi-kubeadm kubectl get nodes");

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /^admin@bastion: Permission denied \(publickey\)\.\ncannot open a tunnel .* see the ssh error above/,
        );
        assert.deepEqual(folder.calls("kubectl"), []);
    });

    it("does not stop status when it fails", () => {
        folder.stub("ssh", denies);

        const run = folder.bash("pulumi-kubeadm status --json");

        assert.equal(run.status, 2);
        assert.match(run.stderr, /\ncannot open a tunnel /);
        assert.match(JSON.stringify(JSON.parse(run.stdout)), /the tunnel through the bastion could not be opened/);
    });
});
