import assert from "node:assert/strict";
import { pendingReason } from "../../../../components/addons/releases/readiness";
import { objectNamed } from "../../../support/fakeAdmin";

describe("pendingReason", () => {
    const ready = { observedGeneration: 2, updatedReplicas: 1, availableReplicas: 1 };

    for (const [spec, status, expected] of [
        [{}, {}, /^$/],
        [{}, { observedGeneration: 1 }, /not been processed/],
        [{}, { replicas: 2 }, /not finished its rollout/],
        [{}, { availableReplicas: 0 }, /0 of 1 pods/],
        [{ updateStrategy: { type: "OnDelete" } }, { updatedReplicas: 0 }, /^$/],
        [{}, { desiredNumberScheduled: 3, updatedNumberScheduled: 3, numberAvailable: 2 }, /2 of 3 pods/],
    ] as const) {
        it(`evaluates the readiness of ${JSON.stringify({ spec, status })}`, () => {
            const live = {
                ...objectNamed("Deployment", "web", { generation: 2 }),
                spec,
                status: { ...ready, ...status },
            };

            assert.match(pendingReason(live) ?? "", expected);
        });
    }
});
