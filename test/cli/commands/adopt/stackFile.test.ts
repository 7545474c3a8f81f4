import assert from "node:assert/strict";
import { editStackFile } from "../../../../cli/commands/adopt/stackFile";

describe("the stack file after an adoption", () => {
    it("keeps its comments and key spellings", () => {
        const kept = "# prod\nconfig:\n  kubelet:\n    maxPods: 50 # small\n";
        const changed = { kubelet: { maxPods: 50, failSwapOn: false }, clusterName: "no" };
        assert.equal(
            editStackFile(`${kept}  pulumi-kubeadm:replace: [worker-1]\n`, changed, ["replace"]),
            `${kept}    failSwapOn: false\n  pulumi-kubeadm:clusterName: "no"\n`,
        );
    });
});
