import assert from "node:assert/strict";
import { fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

describe("remove-addon.sh", () => {
    it("deletes the manifest's objects, ignoring those that are already deleted", () => {
        const node = fakeNode();
        node.stub("kubectl", { delete: "cat" });

        const run = node.run(programScript("remove-addon"), {
            NODE: "network-policies",
            MANIFEST: "kind: DaemonSet",
            KUBECONFIG_TEXT: "the kubeconfig",
        });

        assert.equal(run.status, 0, run.stderr);
        assert.match(node.calls("kubectl").at(-1) ?? "", / delete --ignore-not-found --wait=false --filename -$/);
    });
});
