import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const commands = "/usr/local/lib/pulumi-kubeadm";

describe("install-upload.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.write(`${commands}/etcd-snapshot`, 'echo "etcd-$1.db"', 0o755);
        node.write("/run/pulumi-kubeadm-etcd-1.lock");
    });

    it("uploads a first snapshot, restricts the command to its owner, and schedules it", () => {
        assert.match(install('echo "sent $1"').stdout, /\nsent etcd-setup\.db\n$/);

        assert.equal(node.mode(`${commands}/etcd-upload`), "700");
        assert.deepEqual(node.calls("systemctl enable"), [
            "systemctl enable --quiet pulumi-kubeadm-etcd-upload.service",
            "systemctl enable --quiet pulumi-kubeadm-etcd-upload.timer",
        ]);
    });

    it("keeps settings that work when S3 refuses the new ones", () => {
        install("true");
        const before = node.files();

        const { stderr } = install("echo HTTP 403; exit 1", "update");

        assert.match(stderr, /FAILED {2}etcd-1, while: uploading an etcd snapshot to S3\n {2}seen: +HTTP 403\n/);
        assert.deepEqual(node.files(), before);
    });

    it("removes all its files on delete, which can be repeated", () => {
        const before = node.files();
        install("true");

        assert.deepEqual([install("true", "delete").status, install("true", "delete").status], [0, 0]);
        assert.deepEqual(node.files(), before);
    });

    function install(UPLOAD_SCRIPT: string, action?: "update" | "delete"): Run {
        return node.run(
            programScript("install-upload"),
            { NODE: "etcd-1", UPLOAD_SCRIPT, PATIENCE_SECONDS: 5 },
            action,
        );
    }
});
