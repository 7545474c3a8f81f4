import assert from "node:assert/strict";
import { checkoutWithCluster, outputsWithAccess } from "../../../support/clusterStack";
import type { ScriptFolder } from "../../../support/scriptFolder";

describe("pulumi-kubeadm conformance --gateway", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = checkoutWithCluster(outputsWithAccess(1));
    });

    afterEach(() => {
        folder.remove();
    });

    it("keeps kubectl's cache out of the home folder", () => {
        folder.stub("kubectl", 'printf %s "$KUBECACHEDIR" >"$FOLDER/seen"');

        const run = folder.bash("pulumi-kubeadm conformance --gateway");

        assert.match(run.stderr, /has no GatewayClass/);
        assert.equal(folder.read("seen"), `${folder.path}/cache/kubectl`);
    });
});
