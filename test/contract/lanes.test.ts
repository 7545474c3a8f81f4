import assert from "node:assert/strict";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const config = { controlPlaneNodes: 1, workerNodes: 3, kubernetesVersion: "1.36.4" };
const upgraded = { ...config, kubernetesVersion: "1.37.1" };

describe("a lane of workers under the real engine", () => {
    let stack: StandInStack;

    before(function () {
        requireEngine(this);
        stack = new StandInStack();
        stack.up(config);
    });

    after(() => {
        stack.remove();
    });

    for (const step of ["drain", "settle", "membership"]) {
        it(`ends at a ${step} that fails, also in an update that goes on after errors`, () => {
            const log = stack.upAndFail(upgraded, `change Command worker-1-${step}`, "--continue-on-error");

            const disturbing = log.filter((line) => /^change Command worker-\d-(drain|settle|membership)$/.test(line));
            assert.equal(disturbing.at(-1), `change Command worker-1-${step}`);
            assert.doesNotMatch(disturbing.join("\n"), /worker-[23]/);
        });
    }

    it("goes on from there, one node after another", () => {
        stack.up(upgraded);

        const steps = ["2", "3"].flatMap((node) => ["drain", "settle", "membership"].map((step) => `${node}-${step}`));
        assert.deepEqual(
            stack.log().filter((line) => line.startsWith("change Command worker-")),
            ["1-membership", ...steps].map((step) => `change Command worker-${step}`),
        );
    });

    it("lets new workers join beside one that is dead, and names it", () => {
        stack.upAndFail({ ...upgraded, workerNodes: 13 }, "make Command worker-5-prepare", "--continue-on-error");

        assert.match(stack.said, /9 of 10 joined; not worker-5$/m);
    });
});
