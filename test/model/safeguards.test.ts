/* Plays random sequences of an owner's actions. MODEL_RUNS and MODEL_SEED select more or other sequences. */
import fc from "fast-check";
import { type Action, type Edit, Owner } from "./owner";

const nodes = ["worker-1", "worker-2", "control-plane-2"];

/** Both the edit alone, and with the confirmation that a first request needs. */
function confirmable(edit: object, ...confirmDeletion: string[]): Edit[] {
    return [edit, { ...edit, confirmDeletion }];
}

const edit: fc.Arbitrary<Edit> = fc.oneof(
    fc.constantFrom<Edit>(
        {},
        "rotate",
        { kubernetesVersion: "1.37.3" },
        ...[50, 60].map((maxPods) => ({ kubelet: { maxPods } })),
        ...[false, true].map((deletionProtection) => ({ deletionProtection })),
    ),
    fc.constantFrom<Edit>(
        { workerNodes: 2 },
        { controlPlaneNodes: 3 },
        ...confirmable({ workerNodes: 0 }, "worker", "worker-1"),
        ...confirmable({ controlPlaneNodes: 1 }, "control-plane-2", "control-plane-3"),
    ),
    fc.constantFrom(...nodes.flatMap((name) => confirmable({ replace: [name] }, name))),
    fc.constantFrom(...["monday", "friday"].flatMap((restoreFrom) => confirmable({ restoreFrom }, "dev"))),
    fc.constant<Edit>({ restoreFrom: "", replace: [], confirmDeletion: [] }),
    fc.record({ revert: fc.nat(5) }),
);

/** Has a value in one of `times` cases. */
function sometimes<T>(times: number, arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> {
    return fc.oneof({ withCrossShrink: true }, { weight: times - 1, arbitrary: fc.constant(undefined) }, arbitrary);
}

const action: fc.Arbitrary<Action> = fc.record({
    edit,
    event: sometimes(10, fc.constantFrom("outage", "death")),
    earlierState: sometimes(8, fc.nat(4)),
    fault: sometimes(3, fc.record({ kind: fc.constantFrom("kill", "fail", "exclude"), at: fc.nat(13) })),
    rival: sometimes(6, fc.record({ edit, delay: fc.nat(8) })),
    persists: sometimes(4, fc.constant(true)).map(Boolean),
});

describe("the safeguards, whatever an owner does,", () => {
    it("delete no unconfirmed data, record only true facts, and advise a way to a finished update", async () => {
        const property = fc.asyncProperty(fc.array(action, { minLength: 1, maxLength: 8 }), async (actions) => {
            const owner = new Owner();
            await owner.finish();
            for (const each of actions) {
                await owner.act(each);
            }
            await owner.finish();
        });

        const { MODEL_RUNS = 1000, MODEL_SEED = 1 } = process.env;
        await fc.assert(property, { numRuns: Number(MODEL_RUNS), seed: Number(MODEL_SEED) });
    }).timeout(0);
});
