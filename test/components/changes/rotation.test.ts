import assert from "node:assert/strict";
import type { ClusterFacts } from "../../../components/changes/clusterFacts";
import { rotationEffects, rotationRules } from "../../../components/changes/rotation";
import { assertProblem } from "../../support/assertProblem";
import { factsOf } from "../../support/factsOf";
import { phaseOf, recordOf } from "../../support/rotations";

const facts = factsOf({});
const at = (phase: string, count = 5): ClusterFacts => ({ ...facts, rotation: { ...phaseOf(phase), count } });

describe("rotationRules", () => {
    const all = ["1 finish", "2 trust", "2 sign", "2 finish", "3 trust", "3 sign", "3 finish"];
    for (const [from, to, ifComplete, ifInterrupted] of [
        ["1 finish", "2 trust", "1 finish,2 trust,2 sign", "1 finish,2 trust"],
        ["2 trust", "2 sign", "2 trust,2 sign,2 finish", "2 trust,2 sign"],
        ["2 sign", "2 finish", "2 finish,3 trust", "2 finish"],
        ["2 sign", "2 trust", "1 finish,2 trust,2 sign", "2 trust,2 sign"],
        ["2 trust", "1 finish", "1 finish,2 trust", "1 finish,2 trust"],
        ["3 trust", "2 finish", "2 finish,3 trust", "2 finish,3 trust"],
    ] as const) {
        it(`keeps machines within one phase of each other after an update from ${from} to ${to}`, () => {
            const allowed = (before: ClusterFacts): string =>
                all.filter((next) => rotationRules(before, at(next), recordOf(from, to)).length === 0).join();

            assert.equal(allowed(at(to)), ifComplete);
            assert.equal(allowed(at(from, 4)), ifInterrupted);
            // The interrupted revert of an interrupted update.
            assert.equal(allowed(at(to, 3)), ifInterrupted);
        });
    }

    const [trust, sign, finish] = [at("2 trust"), at("2 sign"), at("2 finish")];
    const encrypted = recordOf("2 trust", "2 sign", ["key"]);
    const withKey = (encryptionKeyVersion: number) => ({ ...finish, ...factsOf({ encryptionKeyVersion }) });
    const cases: [string, Parameters<typeof rotationRules>, RegExp?][] = [
        ["a first rotation", [facts, trust, undefined]],
        ["a skipped phase", [facts, sign, undefined], /use no rotation or \{version: 2, phase: trust\}$/],
        ["a new cluster", [undefined, trust, undefined], /not been created/],
        ["a lost record", [finish, facts, undefined], /lacks the resource that records the rotation/],
        ["autoscaling", [facts, { ...trust, autoscalingPools: ["spot"] }, undefined], /pools \(spot\)/],
        ["an upgrade", [facts, { ...trust, kubernetesVersion: "1.99.0" }, undefined], /with an upgrade/],
        ["a removal", [facts, { ...trust, workerNodes: ["worker-1"] }, undefined], /machines \(worker-2\)/],
        [
            "a replacement in an interrupted phase",
            [at("2 trust", 4), { ...sign, generations: { "worker-1": 1 } }, encrypted],
        ],
        ["finish with the old key for Secrets", [sign, withKey(1), encrypted], /set encryptionKeyVersion to 2/],
        [
            "an interrupted finish without its new key",
            [sign, withKey(1), { ...recordOf("2 sign", "2 finish"), encryptionKeys: ["one", "two"] }],
            /set encryptionKeyVersion to 2/,
        ],
        ["finish with a new key for Secrets", [sign, withKey(2), encrypted]],
    ];
    for (const [title, args, problem] of cases) {
        it(`${problem ? "refuses" : "accepts"} ${title}`, () => {
            assertProblem(rotationRules(...args), problem);
        });
    }
});

describe("rotationEffects", () => {
    for (const [from, to, text, irreversible] of [
        ["1 finish", "2 trust", /^in the trust phase, .* the old keys sign/, false],
        ["2 trust", "2 sign", /^in the sign phase, .* the new keys sign/, false],
        ["2 sign", "2 finish", /old keys are rejected/, true],
        ["2 trust", "1 finish", /new keys are deleted/, false],
        ["2 trust", "2 trust", /^in the trust phase, .* the old keys sign/, false],
    ] as const) {
        it(`describes the update from ${from} to ${to} once`, () => {
            const last = rotationEffects(at(from, 3), at(to)).at(-1) ?? assert.fail();

            assert.match(last.text, text);
            assert.equal(last.irreversible, irreversible);
            assert.deepEqual(rotationEffects(at(to), at(to)), []);
        });
    }
});
