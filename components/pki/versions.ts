/*
 * The cluster's keys are versioned. One version (a `Generation`) consists of three CAs, a service account key and a
 * random seed for encryption keys. A key rotation moves to the next version in three phases: "trust" adds the new keys,
 * "sign" starts signing with them, and "finish" drops the old ones. See docs/adr/0013-keys-rotate-in-three-phases.md.
 */
import type { ClusterConfig } from "../../config/clusterConfig";
import type { GivenPki } from "../../config/values/pki";
import { phases, type Rotation } from "../../config/values/rotation";

export type KeyAlgorithm = NonNullable<ClusterConfig["keyAlgorithm"]>;

/** The inputs for creating one set of cluster keys: the key algorithm and any secret keys that the user supplied. */
export interface GenerationSource {
    readonly algorithm: KeyAlgorithm;
    readonly given: GivenPki;
}

export const defaultSource: GenerationSource = { algorithm: "ECDSA-P256", given: {} };

/** The key rotation state of a cluster whose keys have never been rotated. */
export const neverRotated: Rotation = { version: 1, phase: "finish" };

/** A key rotation's version and phase, plus the total number of phase changes so far (`count`). */
export interface CountedRotation extends Rotation {
    readonly count: number;
}

/**
 * The latest phase change of a key rotation. It is saved as a secret in the Pulumi state before any machine is changed,
 * so it survives an interrupted `pulumi up`.
 */
export interface RotationRecord {
    readonly from: Rotation;
    readonly to: CountedRotation;
    /**
     * Every key that has ever encrypted Secrets (`encryptionKeys`) or etcd snapshots in S3 (`snapshotKeys`). Old keys
     * are kept after a rotation, so that older snapshots can still be restored.
     */
    readonly encryptionKeys: readonly string[];
    readonly snapshotKeys: readonly string[];
}

/**
 * Describes the keys that the cluster has before an update, or should have afterwards.
 * `sources` holds the inputs for creating each PKI version's keys. `record` is the progress of the key rotation.
 */
export interface KeyPlan {
    readonly sources: ReadonlyMap<number, GenerationSource>;
    /** Undefined if no rotation was ever started. */
    readonly record?: RotationRecord | undefined;
}

/** Converts a version and phase to one number, for comparing progress. The number grows by one with each phase. */
export function positionOf({ version, phase }: Rotation): number {
    return version * phases.length + phases.indexOf(phase);
}

export function nextPhase({ version, phase }: Rotation): Rotation {
    return phase === "finish"
        ? { version: version + 1, phase: "trust" }
        : { version, phase: phase === "trust" ? "sign" : "finish" };
}

/** The version of the CAs and service account key that sign new certificates and tokens. */
export function signingVersion({ version, phase }: Rotation): number {
    return phase === "trust" ? version - 1 : version;
}

/**
 * The newest PKI version whose rotation has finished. New encryption keys are derived from this version's random seed,
 * not from the seed of a rotation in progress, which is deleted if that rotation is reverted.
 */
export function finishedVersion({ version, phase }: Rotation): number {
    return phase === "finish" ? version : version - 1;
}

/**
 * The CA versions that the cluster trusts. The signing CA comes first, because kubeadm uses the first certificate in a
 * CA file.
 */
export function trustedVersions(rotation: Rotation): number[] {
    return [...new Set([signingVersion(rotation), finishedVersion(rotation), rotation.version])];
}

/** Appends the PKI version to a name, as in "ca-v2". Version 1 has no suffix. */
export function versioned(name: string, version: number): string {
    return version === 1 ? name : `${name}-v${version}`;
}
