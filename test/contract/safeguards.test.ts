import assert from "node:assert/strict";
import { reasonToAsk } from "../../cli/commands/up/approval";
import { readPreview } from "../../cli/review/preview";
import { reviewOf } from "../../cli/review/review";
import { text } from "../../cli/review/text";
import { lastRelease } from "../support/earlierRelease";
import { snapshot, snapshotFile } from "../support/snapshot";
import { withStackOf } from "./support/earlierStack";
import { Owner, up } from "./support/mistakes";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const config = { controlPlaneNodes: 1, workerNodes: 1, kubernetesVersion: "1.36.4", deletionProtection: true };

describe("the safeguards under the real engine", () => {
    let stack: StandInStack;

    before(function () {
        requireEngine(this);
        stack = new StandInStack();
        stack.up(config);
    });

    after(() => {
        stack.remove();
    });

    for (const [resource, expected] of [
        ["machines-worker-1", /worker-1: .*drained.* machine is replaced[^]*data lost/],
        ["machines-load-balancer", /load-balancer: the machine is replaced/],
        ["control-plane-1-admit", /control-plane-1: .*leaves the cluster/],
    ] as const) {
        it(`name what --replace of ${resource} does, and ask`, () => {
            const review = reviewOf("dev", readPreview(stack.preview(config, "--replace", `**::${resource}`)));

            assert.match(text(review), expected);
            assert.match(reasonToAsk(review) ?? "", /cannot be undone/);
        });
    }

    it("name a protection that is turned off, and ask", () => {
        const review = reviewOf("dev", readPreview(stack.preview({ ...config, deletionProtection: undefined })));

        assert.match(
            text(review),
            /^dev: nothing changes on any machine\s+1\. the cluster: its protection is turned off/,
        );
        assert.match(reasonToAsk(review) ?? "", /turns off the protection/);
    });

    it("let only its own state go back after an upgrade has failed with --continue-on-error @ci", () => {
        const owner = new Owner(stack, config);
        stack.save("state", "copy");
        const upgrade = { ...config, kubernetesVersion: "1.37.1" };
        stack.upAndFail(upgrade, "change Command dev-upgrade-gate", "--continue-on-error");
        assert.doesNotMatch(stack.said, /malformed|TypeError/);
        stack.save("state", "own");

        stack.load("state", "copy");
        assert.match(owner.tries(upgrade, up).output, /another copy of this Pulumi state has claimed serial 2/);

        stack.load("state", "own");
        owner.runs(config);
    });

    for (const flag of ["--target=**::control-plane-1-prepare", "--exclude=**::worker-rollout"]) {
        it(`let an upgrade with ${flag} be taken back`, () => {
            const owner = new Owner(stack, config);

            assert.match(owner.runs({ kubernetesVersion: "1.37.1" }, [...up, flag]), /not recorded as deployed/);

            assert.doesNotMatch(owner.runs(config), /not recorded as deployed/);
        });
    }

    it("refuse to repeat the last restore of a stack of the last release, but allow another", function () {
        const restore = { restoreFrom: snapshotFile(snapshot()), confirmDeletion: ["dev"] };
        const test = (old: StandInStack, earlier: string): void => {
            const [owner, { program }] = [new Owner(old, config), old];
            old.program = earlier;
            owner.runs(restore);
            old.up(config);
            old.program = program;

            assert.match(owner.tries(restore, up).output, /repeats an earlier request.* add dev@2 to/);
            assert.deepEqual(old.log(), []);

            const database = Buffer.concat([snapshot().subarray(0, -32), Buffer.alloc(4096)]);
            assert.match(owner.runs({ restoreFrom: snapshotFile(snapshot({ database })) }), /saved a snapshot/);
        };
        withStackOf(lastRelease, this, test, config);
    });
});
