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

    const edit = { kubelet: { maxPods: 57 }, sysctls: { "net.core.somaxconn": 5000 }, replace: ["worker-1"] };
    const steps = [
        "control-plane-1-settle",
        "control-plane-1-sysctls",
        "machines-worker-1",
        "worker-rollout",
        "stack-state-record",
    ];

    const cases = steps.flatMap((name) => [[name, false] as const, [name, true] as const]);

    for (const [step, fails] of [...cases, ["stack-state-revision", false] as const]) {
        it("refuses an SSH_AUTH_SOCK at which no agent listens", async () => {
            const { SSH_AUTH_SOCK = "" } = process.env;
            process.env["SSH_AUTH_SOCK"] = __filename;

            await stack
                .refuses({}, /SSH_AUTH_SOCK: .*makeCluster.*unset/)
                .finally(() => Object.assign(process.env, { SSH_AUTH_SOCK }));
        });

        it(`stays out of the facts while ${step} ${fails ? "fails" : "is skipped"}`, async () => {
            const { facts } = stack.state.outputs;

            await stack.up(edit, step, fails);
            const partial = stack.state.outputs;
            await stack.up();

            assert.deepEqual(partial["facts"], facts);
            assert.notDeepEqual(stack.state.outputs["facts"], facts);
        });
    }
});
