import assert from "node:assert/strict";
import { readPreview } from "../../cli/review/preview";
import { reviewOf } from "../../cli/review/review";
import { text } from "../../cli/review/text";
import { EventLog } from "../e2e/support/events";
import {
    fifthFormatRelease,
    sixthFormatRelease,
    firstRelease,
    fourthFormatRelease,
    lastRelease,
    previousRelease,
    secondFormatRelease,
    thirdFormatRelease,
} from "../support/earlierRelease";
import { withStackOf } from "./support/earlierStack";
import { up } from "./support/mistakes";
import { requireEngine } from "./support/requireEngine";
import type { StandInStack } from "./support/standInStack";

const releases = [
    { commit: firstRelease, gains: "dev-pki-encryption-seed" },
    { commit: previousRelease, gains: "dev-state-record" },
    { commit: secondFormatRelease, gains: "worker-rollout" },
    { commit: thirdFormatRelease, updates: "dev-state-record" },
    { commit: fourthFormatRelease, gains: "dev-state-claim", updates: "dev-state-record" },
    { commit: lastRelease, gains: "dev-state-claim", updates: "dev-state-record" },
    { commit: fifthFormatRelease, updates: "dev-state-record" },
    { commit: sixthFormatRelease, updates: "dev-state-record" },
];

/** Resources of a worker that the pool's rollout has superseded. Deleting them runs nothing. */
const superseded = /^worker-\d-(prepare|drain|settle|membership|token|kubelet(-key|-request)?)$/;
/** Steps that are replaced in order to run again. */
const rerun = ["dev-dns", "worker-rollout", ...[1, 2, 3].map((number) => `control-plane-${number}-membership`)];

for (const { commit, gains, updates = "worker-1-admit" } of releases) {
    describe(`a stack of commit ${commit}${commit === lastRelease ? " @ci" : ""}`, () => {
        it("keeps its machines, keys and nodes in one update, after which its release refuses it", function () {
            requireEngine(this);
            withStackOf(commit, this, (stack, earlier) => {
                const { program } = stack;

                const steps = new EventLog(stack.up({})).steps();

                assert.ok(gains === undefined || steps.some(({ op, name }) => op === "create" && name === gains));
                // A worker whose parent has another type gets a new `admit`, and deleting the old one evicts it.
                assert.deepEqual(
                    steps
                        .filter(
                            ({ type, name }) =>
                                !type.startsWith("kubeadm:") && !superseded.test(name) && !rerun.includes(name),
                        )
                        .filter(({ op, name }) => /delete|replace/.test(op) || name.startsWith("machines-")),
                    [],
                );
                assert.ok(steps.some(({ op, name }) => op === "update" && name === updates));
                stack.program = earlier;
                assert.match(
                    stack.withConfig({}, ...up).stdout,
                    /is not readable by this version|this version of (the program|pulumi-kubeadm) cannot read/,
                );
                assert.deepEqual(stack.log(), []);
                stack.program = program;
                assert.deepEqual(new EventLog(stack.up({})).work(), []);
            });
        });
    });
}

describe(`an AWS stack of commit ${previousRelease}`, () => {
    const config = {
        platform: "aws",
        controlPlaneNodes: 1,
        workerNodes: 1,
        awsZones: ["eu-central-1a", "eu-central-1b"],
        awsAllowedCidrs: ["203.0.113.7/32"],
        workerPools: { batch: { autoscaling: { min: 1, max: 3 } } },
    };

    it("keeps its named instances, and its review warns of the instance refresh", function () {
        requireEngine(this);
        const update = (stack: StandInStack): void => {
            const review = text(reviewOf("dev", readPreview(stack.preview(config))));
            stack.up(config);

            assert.match(review, /instances of batch: AWS replaces the instances .*CANNOT BE UNDONE/);
            assert.deepEqual(
                stack.log().filter((line) => / (Instance|LaunchTemplate) |^end .*-admit$/.test(line)),
                ["change LaunchTemplate batch"],
            );
        };
        withStackOf(previousRelease, this, update, config);
    });
});
