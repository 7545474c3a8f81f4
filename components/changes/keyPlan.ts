import { X509Certificate } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { ClusterConfig } from "../../config/clusterConfig";
import { authorities, publicKeyOf } from "../pki/certificates";
import { fingerprint, type Fingerprints, givenKeys } from "../pki/fingerprints";
import { defaultSource, finishedVersion, type KeyPlan, neverRotated, positionOf } from "../pki/versions";

type KeyConfig = Pick<ClusterConfig, "pki" | "keyAlgorithm" | "rotation">;

/** The cluster's cryptographic keys, as saved in the Pulumi state. */
export interface SavedKeys extends KeyPlan {
    readonly fingerprints: Fingerprints;
}

/** Decides which versions of the cluster's keys this `pulumi up` uses. Each key rotation creates a new version. */
export function planKeys({ pki = {}, keyAlgorithm, rotation }: KeyConfig, saved: KeyPlan): KeyPlan {
    const { to: { count, ...from } = { ...neverRotated, count: 0 } } = saved.record ?? {};
    // Without the config key `rotation`, use the keys of the last finished rotation, or else the original keys.
    const wanted = rotation ?? { version: finishedVersion(from), phase: "finish" };
    const algorithm = keyAlgorithm ?? (saved.sources.get(wanted.version - 1) ?? defaultSource).algorithm;
    const changed = {
        encryptionKeys: [],
        snapshotKeys: [],
        ...saved.record,
        from,
        to: { ...wanted, count: count + 1 },
    };
    return {
        // `pki` and `keyAlgorithm` apply only to a new key version. An existing version keeps its saved settings.
        sources: new Map([[wanted.version, { algorithm, given: pki }], ...saved.sources]),
        record: positionOf(wanted) === positionOf(from) ? saved.record : changed,
    };
}

/**
 * Validates the config keys `pki` and `keyAlgorithm`. They may change only when new keys are created, for a new cluster
 * or a rotation. `pki` must then contain no previously used key and no certificate outside its validity period.
 */
export function keySourceRules(config: KeyConfig, saved: SavedKeys, { record }: KeyPlan, now: Date): string[] {
    const { version } = record?.to ?? neverRotated;
    const source = saved.sources.get(version);
    if (source === undefined) {
        return newKeyRules(config, saved, version, now);
    }
    const { pki = {}, keyAlgorithm = source.algorithm } = config;
    const kept = new Map<string, unknown>(Object.entries(source.given));
    const advice =
        "revert or remove the setting; it can change only at the start of a key rotation " +
        '(docs/tasks/keys.md, "Rotate all keys")';
    return [
        ...Object.entries(pki)
            .filter(([field, value]) => !isDeepStrictEqual(value, kept.get(field)))
            .map(([field]) => `pki: ${field} differs from the value that the cluster uses; ${advice}`),
        ...(keyAlgorithm === source.algorithm
            ? []
            : [`keyAlgorithm: ${source.algorithm} cannot become ${keyAlgorithm}; ${advice}`]),
    ];
}

function newKeyRules({ pki = {} }: KeyConfig, saved: SavedKeys, version: number, now: Date): string[] {
    const used = Object.values(saved.fingerprints);
    const isReused = Object.values(givenKeys(pki)).some(
        (pem) => pem !== undefined && used.includes(fingerprint(publicKeyOf(pem))),
    );
    if (isReused || (version > 1 && pki.encryptionKeys !== undefined)) {
        return [
            "pki: contains keys that this rotation replaces; remove encryptionKeys and all keys already in use from pki. New keys are then generated",
        ];
    }
    return Object.values(authorities).flatMap(({ field }) => {
        const given = pki[field];
        const { validFrom = "", validTo = "" } = given === undefined ? {} : new X509Certificate(given.certPem);
        return now < new Date(validFrom) || now > new Date(validTo)
            ? [`pki: ${field} is valid only from ${validFrom} to ${validTo}; use a current certificate`]
            : [];
    });
}
