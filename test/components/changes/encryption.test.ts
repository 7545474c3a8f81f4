import assert from "node:assert/strict";
import { effectLines } from "../../support/effectLines";
import { type ClusterFacts, facts } from "../../../components/changes/clusterFacts";
import { neverRestored } from "../../../components/changes/restores";
import { validateUpdate } from "../../../components/changes/updateRules";
import { configOf } from "../../support/configOf";

const ownKeys = { apiServerExtraArgs: { "encryption-provider-config": "/etc/kubernetes/pki/keys.yaml" } };

describe("a change of the Secrets encryption key", () => {
    for (const [title, before, after, expected] of [
        ["may enable encryption", {}, { hardened: true }, /^$/],
        ["may skip versions", { hardened: true }, { encryptionKeyVersion: 3 }, /^$/],
        ["may be combined with adding control planes", {}, { hardened: true, controlPlaneNodes: 5 }, /^$/],
        ["is not triggered by hardened if the user manages the keys", ownKeys, { ...ownKeys, hardened: true }, /^$/],
        [
            "cannot lower the version",
            { encryptionKeyVersion: 2 },
            { hardened: true },
            /2 cannot become 1, because Secrets are encrypted/,
        ],
        [
            "cannot disable encryption by turning hardened off",
            { hardened: true },
            {},
            /set encryptionKeyVersion to 1 or more \(the default is 1 with hardened: true, otherwise 0\)$/,
        ],
        ["cannot replace the user's keys", ownKeys, { hardened: true }, /keys of your encryption-provider-config/],
        [
            "cannot be combined with removing control planes",
            { controlPlaneNodes: 5 },
            { hardened: true },
            /that are being removed \(control-plane-4, control-plane-5\)/,
        ],
    ] as const) {
        it(title, () => {
            assert.match(validateUpdate(factsOf(before), factsOf(after)).join("\n"), expected);
        });
    }

    it("restarts nothing once encryption is on", () => {
        assert.deepEqual(effectLines(factsOf({ encryptionKeyVersion: 1 }), factsOf({ encryptionKeyVersion: 2 })), [
            "control-plane-1, control-plane-2, control-plane-3: all Secrets are re-encrypted with a new key (encryptionKeyVersion 1 to 2)",
        ]);
    });
});

function factsOf(given: Readonly<Record<string, unknown>>): ClusterFacts {
    return facts(configOf(given), "172.30.0.5:6443", {
        renewals: {},
        generations: {},
        restore: neverRestored,
        hosts: {},
    });
}
