import assert from "node:assert/strict";
import { deploy, type Deployment } from "../../support/mockProgram";

describe("a change of a running cluster", () => {
    const changed = { kubelet: { maxPods: 57 } };
    let running: Deployment;

    before(async () => {
        running = await deploy({});
    });

    it("is recorded in the facts once all steps have run", async () => {
        const { outputs } = await deploy(changed, running);

        assert.notDeepEqual(outputs["facts"], running.outputs["facts"]);
    });

    for (const skipped of ["control-plane-1-settle", "worker-rollout", "stack-state-revision"]) {
        it(`stays pending if Pulumi skips ${skipped}`, async () => {
            const { outputs } = await deploy(changed, { ...running, skipped });

            assert.deepEqual(outputs["facts"], running.outputs["facts"]);
        });
    }
});
