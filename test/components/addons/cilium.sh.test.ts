import assert from "node:assert/strict";
import { fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const values = { NODE: "cilium", KUBECONFIG_TEXT: "the kubeconfig" };

describe("await-cilium.sh", () => {
    it("waits beyond the per-node timeout while the rollout makes progress", () => {
        const run = rollOut(`asked=$(grep --count rollout "$LOG/calls")
            if ((asked < 10)); then echo "$((asked / 2)) of 5"; else echo successfully rolled out; fi`);

        assert.equal(run.status, 0, run.stderr);
    });

    it("names the agent pod that blocks the rollout", () => {
        assert.match(rollOut("echo 1 of 5").stderr, /1 of 5\n +cause: +cilium-b on worker-2: ErrImagePull\n/);
    });

    function rollOut(status: string): Run {
        const node = fakeNode();
        node.stub("kubectl", {
            "rollout status": status,
            "get pods": "echo 'True cilium-a on worker-1: '; echo 'False cilium-b on worker-2: ErrImagePull'",
        });
        return node.run(programScript("await-cilium"), values);
    }
});
