import assert from "node:assert/strict";
import { configuredProgram } from "../../support/configuredProgram";
import { MockStack } from "../../support/mockStack";

describe("a change of a running cluster", () => {
    let stack: MockStack;

    beforeEach(async () => {
        stack = new MockStack(configuredProgram, { controlPlaneNodes: 1, workerNodes: 1 });
        await stack.up();
    });

    afterEach(() => {
        stack.remove();
    });

    for (const skipped of ["control-plane-1-settle", "worker-rollout", "stack-state-revision"]) {
        it(`stays out of the facts while Pulumi skips ${skipped}`, async () => {
            const { facts } = stack.state.outputs;

            await stack.up({ kubelet: { maxPods: 57 } }, skipped);
            const partial = stack.state.outputs;
            await stack.up();

            assert.deepEqual(partial["facts"], facts);
            assert.notDeepEqual(stack.state.outputs["facts"], facts);
        });
    }
});
