import assert from "node:assert/strict";
import { savedKeys, savedState } from "../../../components/changes/savedState";
import { defaultSource, type GenerationSource } from "../../../components/pki/versions";
import { caCertificate } from "../../support/caCertificate";
import { factsOf } from "../../support/factsOf";
import { wholePki } from "../../support/givenPki";
import { mockPki } from "../../support/mockPki";
import { valueOf } from "../../support/mockPulumi";
import { recordOf } from "../../support/rotations";

describe("the keys in the Pulumi state", () => {
    const given = wholePki();
    const sources = new Map<number, GenerationSource>([
        [1, defaultSource],
        [2, { algorithm: "RSA-2048", given }],
    ]);

    for (const [from, to, cas] of [
        ["1 finish", "2 trust", caCertificate + given.ca.certPem],
        ["2 trust", "2 sign", caCertificate + given.ca.certPem],
        ["2 sign", "2 finish", given.ca.certPem],
        ["2 finish", "3 trust", given.ca.certPem + caCertificate],
    ] as const) {
        it(`are read back as saved in phase ${to}`, async () => {
            const record = recordOf(from, to);
            const { pki, state } = await mockPki({ plan: { sources, record } });

            const { keys, encryptionSeed, kubeconfig } = savedState(state, { ...factsOf({}), rotation: record.to }, "");

            assert.deepEqual(savedKeys(state, "dev").record?.to, record.to);
            assert.deepEqual(keys, await valueOf(pki.fingerprints));
            assert.equal(encryptionSeed, await valueOf(pki.encryptionSeed));
            for (const text of [cas, await valueOf(pki.steps.certPem), await valueOf(pki.steps.keyPem)]) {
                assert.ok(kubeconfig.includes(Buffer.from(text).toString("base64")), text);
            }
        });
    }

    it("include a generation whose update stopped before saving the rotation record, but no other cluster's keys", async () => {
        const { state } = await mockPki({ plan: { sources, record: recordOf("1 finish", "2 trust") } });
        const partial = Object.fromEntries(Object.entries(state).filter(([urn]) => !/(rotation|seed-v2)$/.test(urn)));

        assert.deepEqual(savedKeys(partial, "dev").sources, sources);
        assert.deepEqual(savedKeys(state, "prod"), { sources: new Map(), record: undefined, fingerprints: {} });
    });
});
