import assert from "node:assert/strict";
import { statSync, utimesSync } from "node:fs";
import { type FakeNode, fakeNode, type Run } from "../../../../support/fakeNode";
import { programScript } from "../../../../support/programScripts";

const values = {
    NODE: "node-1",
    CLUSTER: "prod 1a2b",
    IDENTITY: "10.0.0.11 key",
    NAME_CHECK: "exit 0",
    ADDRESS: "10.0.0.11",
    ROLE: "control-plane",
};
const mark = "/var/lib/pulumi-kubeadm/machine-of";
const claim = "prod 1a2b\n10.0.0.11 key\nnode-1\n";
const state = "/etc/kubernetes/pulumi-kubeadm";
const running = ["/etc/kubernetes/kubelet.conf", "/etc/kubernetes/manifests/etcd.yaml", "/var/lib/etcd/member/snap/db"];

describe("take-over.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("sync");
        for (const file of running) {
            node.write(file, "original");
        }
    });

    it("claims a plain kubeadm node and backs up its files, only once", () => {
        assert.equal(run().status, 0);
        const files = node.files();

        assert.deepEqual([files[mark], files[`${state}/member`], files[`${state}/unconverted`]], [claim, "", ""]);
        assert.equal(files[`${state}/before-adoption/manifests/etcd.yaml`], "original");
        assert.deepEqual(
            [run().stdout, node.files()],
            ["node-1: marking the machine as owned by this cluster\n", files],
        );
    });

    it("replaces the claim of a lost Pulumi state, and keeps its modification time", () => {
        claimedBy("prod lost");
        utimesSync(node.path(mark), 1000, 1000);

        assert.deepEqual([run().status, node.read(mark), statSync(node.path(mark)).mtimeMs], [0, claim, 1_000_000]);
        assert.match(node.calls("kubectl").join(), /annotate node own-name pulumi-kubeadm\/machine-$/);
        assert.equal(node.exists(`${state}/unconverted`), false);
    });

    for (const [title, owner, kubectl, action, status] of [
        ["of another cluster", "staging 1a2b", "", "create", 97],
        ["if the Node's annotation cannot be removed", "prod lost", "exit 1", "create", 97],
        ["of another Pulumi state during a delete", "prod newer", "", "delete", 0],
    ] as const) {
        it(`keeps the claim ${title}`, () => {
            claimedBy(owner);
            node.stub("kubectl", kubectl);

            assert.deepEqual([run(action).status, node.read(mark).split("\n")[0]], [status, owner]);
        });
    }

    function claimedBy(owner: string): void {
        node.write(mark, `${owner}\n10.0.0.11 key 2\nnode-1\n`);
        node.write(`${state}/member`);
        node.write(`${state}/node-name`, "own-name\n");
        node.write("/usr/local/lib/pulumi-kubeadm/keeps-its-name");
    }

    /** Also asserts that the node is neither reset nor restarted. */
    function run(action?: "create" | "delete"): Run {
        const result = node.run(programScript("claim-machine"), values, action);
        assert.ok(running.every((file) => node.read(file) === "original"));
        assert.deepEqual([...node.calls("systemctl"), ...node.calls("kubeadm")], []);
        return result;
    }
});
