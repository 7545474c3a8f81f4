import assert from "node:assert/strict";
import { keySourceRules, planKeys, type SavedKeys } from "../../../components/changes/keyPlan";
import { publicKeyOf } from "../../../components/pki/certificates";
import { fingerprint } from "../../../components/pki/fingerprints";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { assertProblem } from "../../support/assertProblem";
import { configOf } from "../../support/configOf";
import { wholePki } from "../../support/givenPki";
import { phaseOf, recordOf } from "../../support/rotations";

const { ca, etcdCa: other } = wholePki();
const unset = configOf({});
const rotation = phaseOf("2 trust");
const saved: SavedKeys = {
    sources: new Map([[1, { algorithm: "RSA-2048", given: { ca } }]]),
    fingerprints: { "kubernetes-key": fingerprint(publicKeyOf(ca.keyPem)) },
};

describe("planKeys", () => {
    it("keeps the keys when pki and keyAlgorithm are removed", () => {
        assert.deepEqual(planKeys(unset, saved), { sources: saved.sources, record: undefined });
    });

    it("reuses the previous algorithm for a new generation, but not the previous keys", () => {
        const { sources, record } = planKeys({ ...unset, rotation }, saved);

        assert.deepEqual(
            [sources.get(1), sources.get(2)],
            [saved.sources.get(1), { algorithm: "RSA-2048", given: {} }],
        );
        assert.deepEqual(record?.to, { ...rotation, count: 1 });
    });

    for (const [from, to, wanted, next] of [
        ["1 finish", "2 trust", "2 trust", undefined],
        ["1 finish", "2 trust", "2 sign", "2 sign"],
        ["2 finish", "3 trust", undefined, "2 finish"],
        ["2 sign", "2 finish", undefined, undefined],
    ] as const) {
        it(`records ${next ?? "no change"} for ${wanted ?? "a removed key"} after ${to}`, () => {
            const record = { ...recordOf(from, to, ["key"]), snapshotKeys: ["snapshot key"] };

            const plan = planKeys({ ...unset, ...(wanted && { rotation: phaseOf(wanted) }) }, { ...saved, record });

            assert.deepEqual(plan.record, {
                ...record,
                ...(next && { from: phaseOf(to), to: { ...phaseOf(next), count: 6 } }),
            });
        });
    }
});

describe("keySourceRules", () => {
    const cases: [string, Partial<ClusterConfig>, (RegExp | undefined)?, string?][] = [
        ["removed keys", {}],
        ["the cluster's CA, even if it has expired", { pki: { ca } }, undefined, "2999"],
        ["another CA", { pki: { ca: other } }, /^pki: ca differs/],
        ["a CA in place of a generated one", { pki: { etcdCa: other } }, /^pki: etcdCa differs/],
        ["another algorithm", { keyAlgorithm: "ECDSA-P384" }, /RSA-2048 cannot become ECDSA-P384/],
        ["a rotation to another CA and algorithm", { rotation, pki: { ca: other }, keyAlgorithm: "ECDSA-P384" }],
        ["a rotation to an old key", { rotation, pki: { etcdCa: ca } }, /keys that this rotation replaces/],
        ["a rotation with keys for Secrets", { rotation, pki: { encryptionKeys: ["key"] } }, /rotation replaces/],
        ["an expired new CA", { rotation, pki: { ca: other } }, /ca is valid only from/, "2999"],
        ["a new CA that is not valid yet", { rotation, pki: { ca: other } }, /ca is valid only from/, "1999"],
    ];
    for (const [title, given, problem, year] of cases) {
        it(`${problem ? "refuses" : "accepts"} ${title}`, () => {
            const config = { ...unset, ...given };

            assertProblem(
                keySourceRules(config, saved, planKeys(config, saved), new Date(year ?? Date.now())),
                problem,
            );
        });
    }
});
