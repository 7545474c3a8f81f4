import assert from "node:assert/strict";
import { fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

describe("initialized.sh", () => {
    it("refuses to initialize a new cluster in place of an existing one", () => {
        const node = fakeNode();

        const run = node.run(programScript("initialized"), { NODE: "the cluster" });

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}the Pulumi state has nodes, but lacks the resource that initialized the cluster\n/,
        );
        assert.deepEqual(node.calls(), []);
    });
});
