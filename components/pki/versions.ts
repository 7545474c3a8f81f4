/*
 * The cluster's keys are versioned. One version (a `Generation`) consists of three CAs, a service account key and a
 * random seed for encryption keys. A key rotation moves to the next version in three phases: "trust" adds the new keys,
 * "sign" starts signing with them, and "finish" drops the old ones. See docs/contributing/adr/0013-keys-rotate-in-three-phases.md.
 */
import type { ClusterConfig } from "../../config/clusterConfig";
import type { GivenPki } from "../../config/values/pki";
import { phases, type Rotation } from "../../config/values/rotation";

export type KeyAlgorithm = NonNullable<ClusterConfig["keyAlgorithm"]>;

/** The settings for creating one set of the cluster's CAs and keys. */
export interface GenerationSource {
    readonly algorithm: KeyAlgorithm;
    /** The CAs and keys that the user supplied in the config key `pki`. */
    readonly given: GivenPki;
}

export const defaultSource: GenerationSource = { algorithm: "ECDSA-P256", given: {} };

/** A cluster that has never rotated its keys is treated as having finished a rotation to version 1. */
export const neverRotated: Rotation = { version: 1, phase: "finish" };

/** The state of a key rotation, plus `count`: the number of phase changes across all of the cluster's rotations. */
export interface CountedRotation extends Rotation {
    readonly count: number;
}

/**
 * The latest step of a key rotation, for example from the phase "trust" to the phase "sign".
 * Pulumi saves this record as a secret before changing any machine, so that it survives an interrupted `pulumi up`.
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

/** Describes the cluster's CAs and keys. The keys have a version number, which each key rotation increases. */
export interface KeyPlan {
    /** The key algorithm and any user-supplied keys, by version number. */
    readonly sources: ReadonlyMap<number, GenerationSource>;
    /** The progress of the latest key rotation; undefined if the cluster's keys were never rotated. */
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

/**
 * Returns which version of the cluster's keys signs new certificates and tokens. In a rotation's "trust" phase, the new
 * keys are only trusted, so the previous version still signs.
 */
export function signingVersion({ version, phase }: Rotation): number {
    return phase === "trust" ? version - 1 : version;
}

/** The version of the cluster's keys after the last finished rotation: 1 while rotating from version 1 to 2. */
export function finishedVersion({ version, phase }: Rotation): number {
    return phase === "finish" ? version : version - 1;
}

/**
 * Returns which versions of the CAs the cluster trusts: both the old and the new one during a key rotation. The signing
 * CA comes first, because kubeadm signs with the first certificate in a CA file.
 */
export function trustedVersions(rotation: Rotation): number[] {
    return [...new Set([signingVersion(rotation), finishedVersion(rotation), rotation.version])];
}

/** Appends the PKI version to a name, as in "ca-v2". Version 1 has no suffix. */
export function versioned(name: string, version: number): string {
    return version === 1 ? name : `${name}-v${version}`;
}
