import assert from "node:assert/strict";
import { type FakeNode, fakeNode } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const claim = programScript("claim-bastion");
const values = { NODE: "bastion", CLUSTER: "prod" };
const owner = "/var/lib/pulumi-kubeadm/bastion-of";

describe("claim-bastion.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("uname", "echo aarch64");
    });

    it("records which cluster owns the bastion, and can be run again", () => {
        const first = node.run(claim, values);
        const second = node.run(claim, values, "update");

        assert.deepEqual([first.stderr, second.stderr], ["", ""]);
        assert.equal(first.stdout, "bastion: checking that this machine can be the bastion of prod\n");
        assert.equal(node.read(owner), "prod\n");
    });

    it("refuses the bastion of another cluster, and keeps its owner", () => {
        node.write(owner, "staging");

        const run = node.run(claim, values);

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}the machine is already the bastion of the cluster staging\n/);
        assert.match(run.stderr, /repair: .* remove \S+bastion-of on the bastion if that cluster no longer exists/);
        assert.equal(node.read(owner).trim(), "staging");
    });

    it("reports all unmet requirements, and records no owner", () => {
        node.stub("uname", "echo riscv64");
        node.unstub("openssl");

        const run = node.run(claim, values);

        assert.equal(run.status, 97);
        assert.match(run.stderr, /the architecture is riscv64, .*; openssl is not installed\n/);
        assert.equal(node.exists(owner), false);
    });
});
