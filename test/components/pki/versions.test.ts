import assert from "node:assert/strict";
import {
    finishedVersion,
    nextPhase,
    positionOf,
    signingVersion,
    trustedVersions,
} from "../../../components/pki/versions";
import { phaseOf } from "../../support/rotations";

describe("the phases of a rotation", () => {
    for (const [text, trusted, finished, next] of [
        ["1 finish", [1], 1, "2 trust"],
        ["2 trust", [1, 2], 1, "2 sign"],
        ["2 sign", [2, 1], 1, "2 finish"],
        ["2 finish", [2], 2, "3 trust"],
    ] as const) {
        it(`${text} trusts ${trusted.join(" and ")}, signs with the first, and precedes ${next}`, () => {
            const phase = phaseOf(text);

            assert.deepEqual(trustedVersions(phase), trusted);
            assert.deepEqual([signingVersion(phase), finishedVersion(phase)], [trusted[0], finished]);
            assert.deepEqual(nextPhase(phase), phaseOf(next));
            assert.equal(positionOf(phaseOf(next)), positionOf(phase) + 1);
        });
    }
});
