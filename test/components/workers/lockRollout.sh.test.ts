import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const values = { NODE: "pool gpu", KUBECONFIG_TEXT: "the kubeconfig" };

describe("lock-rollout.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("locks its pool, prints the records, and runs until its output is closed", () => {
        node.stub("flock", "echo held >&7");
        node.stub("kubectl", { "get configmap": `echo '{"gpu-1":"j m n"}'` });

        assert.equal(lock().stdout, 'locked {"gpu-1":"j m n"}\n\n\n');
        assert.equal(node.read("/run/pulumi-kubeadm-gpu.rollout"), "held\n");
    });

    it("creates the ConfigMap without taking ownership of its data field", () => {
        assert.equal(lock().stdout, "locked \n\n\n");
        assert.match(node.inputs(), /"name": "pulumi-kubeadm-rollout"/);
        assert.doesNotMatch(node.inputs(), /"data"/);
    });

    it("reads nothing while another rollout has the lock", () => {
        node.stub("flock", "exit 1");

        const { stdout, stderr } = lock();

        assert.match(stderr, /another rollout of the pool gpu is running/);
        assert.deepEqual([stdout, node.calls("kubectl")], ["", []]);
    });

    it("does not report unreadable records as empty", () => {
        node.stub("kubectl", { "get configmap": "exit 1" });

        const { stdout, stderr } = lock();

        assert.equal(stdout, "");
        assert.match(stderr, /FAILED {2}pool gpu/);
    });

    /** Runs the script over a connection that closes after three lines. */
    function lock(): Run {
        const text = programScript("lock-rollout").render({ ...values, POOL: "gpu" });
        return node.run({ render: () => `(\n${text}) | head -n 3` }, {});
    }
});

describe("record-rollout.sh", () => {
    const record = programScript("record-rollout");
    const PATCH = '{"data":{"gpu-1":null}}';

    it("merges its entries, preserving those of other workers", () => {
        const node = fakeNode();

        assert.equal(node.run(record, { ...values, PATCH }).status, 0);
        assert.ok(node.calls()[0]?.endsWith(`patch configmap pulumi-kubeadm-rollout --type merge --patch ${PATCH}`));
    });

    it("fails if the ConfigMap cannot be written", () => {
        const node = fakeNode();
        node.stub("kubectl", "exit 1");

        assert.match(node.run(record, { ...values, PATCH }).stderr, /could not write the ConfigMap/);
    });
});
