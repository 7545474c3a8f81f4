import assert from "node:assert/strict";
import type { ClusterFacts } from "../../../components/changes/clusterFacts";
import { assertRefused, deploy, type Deployment } from "../../support/mockProgram";

describe("an update of a running cluster's keys", () => {
    let running: Deployment;

    before(async () => {
        running = await deploy({});
    });

    it("may start a rotation", async () => {
        const { outputs } = await deploy({ rotation: { version: 2, phase: "trust" } }, running);

        assert.equal((outputs["facts"] as ClusterFacts).rotation?.phase, "trust");
    });

    for (const [title, settings, message] of [
        [
            "signs with keys that no node trusts yet",
            { rotation: { version: 2, phase: "sign" } },
            /rotation: .*phase: trust/,
        ],
        ["changes their algorithm without a rotation", { keyAlgorithm: "RSA-2048" }, /keyAlgorithm: .* RSA-2048/],
    ] as const) {
        it(`is refused if it ${title}`, async () => {
            await assertRefused(settings, running, message);
        });
    }
});
