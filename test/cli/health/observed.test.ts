import assert from "node:assert/strict";
import { checkHealth } from "../../../cli/health/checkHealth";
import type { Finding } from "../../../cli/health/finding";
import { observedNote } from "../../../cli/health/observed";
import { defaultLimits } from "../../../cli/health/rules/rule";
import { type Described, requireManaged } from "../../../cli/stack/described";
import { describedBy } from "../../support/describedBy";
import { type Differences, seenCluster, stackOutputs } from "../../support/seenCluster";

function withFacts(facts: object): Described {
    const outputs = stackOutputs();
    return describedBy({ ...outputs, facts: { ...(outputs["facts"] as object), ...facts } });
}

function check(described: Described, differences: Differences = {}): Finding[] {
    return checkHealth(described, seenCluster(described, differences), defaultLimits);
}

describe("an observed cluster", () => {
    const observed = withFacts({ platform: "hosts", adoption: "observe" });

    it("is healthy without the program's files", () => {
        const plain = { recordedFiles: undefined, certificates: [], absentFiles: ["/usr/local/bin/kubelet"] };

        assert.deepEqual(check(observed, { machines: { "worker-1": plain } }), [observedNote]);
    });

    it("has its problems reported, without fixes or advice that resets a node", () => {
        const services = [{ name: "kubelet", state: "inactive", running: "", installed: "1.37.1" }];

        const found = check(observed, { machines: { "worker-1": { services }, "worker-2": "timed out" } });

        assert.deepEqual(
            found.map(({ severity }) => severity),
            ["wrong", "unknown", "note"],
        );
        assert.doesNotMatch(JSON.stringify(found.slice(0, 2)), /fixes|replac|npm/);
    });

    it("refuses commands that change nodes until it is managed", () => {
        assert.throws(() => {
            requireManaged(observed, "reboot");
        }, /reboot is refused, because adoption is set to "observe"/);
        requireManaged(withFacts({ adoption: "manage" }), "reboot");
    });
});

describe("the reminder of a key rotation", () => {
    for (const [phase, expected] of [
        ["trust", /^note: set rotation\.phase to "sign",/],
        ["sign", /^note: set rotation\.phase to "finish",/],
        ["finish", /^$/],
    ] as const) {
        it(`says what is left after ${phase}`, () => {
            const found = check(withFacts({ rotation: { version: 2, phase, count: 1 } }));

            assert.match(found.map(({ severity, repair }) => `${severity}: ${repair}`).join(), expected);
        });
    }
});
