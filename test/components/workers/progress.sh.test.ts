import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { NodeContext } from "../../../components/node/context";
import { withProgress } from "../../../components/workers/progress";
import { mockCluster } from "../../support/mockCluster";
import { workersOf } from "../../support/steps";
import { stubComputer } from "../../support/stubComputer";

describe("withProgress", () => {
    const computer = stubComputer();
    const update = new AbortController().signal;
    let context: NodeContext;

    before(async () => {
        ({ context } = (await workersOf(await mockCluster({})))[0] ?? assert.fail("no worker"));
    });

    it("does no work without the lock", async () => {
        computer.stub("ssh", "echo 'another rollout' >&2; exit 97");

        await assert.rejects(
            withProgress("gpu", context, update, () => assert.fail("worked")),
            /another rollout/,
        );
    });

    it("aborts the work when the lock's connection is lost", async () => {
        computer.stub("ssh", 'echo "locked "; until [[ -e $TMPDIR/lost ]]; do sleep 0.1; done; exit 255');

        const result = withProgress("gpu", context, update, async ({ signal }) => {
            writeFileSync(computer.path("lost"), "");
            await once(signal, "abort");
            signal.throwIfAborted();
        });

        await assert.rejects(result, /pool gpu stopped, because it lost an SSH connection and with it the lock/);
    });
});
