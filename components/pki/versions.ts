/* A generation is one set of three CAs, service account key and seed. A cluster has two during a rotation (ADR 13). */
import type { ClusterConfig } from "../../config/clusterConfig";
import type { GivenPki } from "../../config/values/pki";
import { phases, type Rotation } from "../../config/values/rotation";

export type KeyAlgorithm = NonNullable<ClusterConfig["keyAlgorithm"]>;

/** The key algorithm and user-supplied keys that were configured when a generation was created. Secret. */
export interface GenerationSource {
    readonly algorithm: KeyAlgorithm;
    readonly given: GivenPki;
}

export const defaultSource: GenerationSource = { algorithm: "ECDSA-P256", given: {} };

/** The state of a cluster that has its original keys. */
export const neverRotated: Rotation = { version: 1, phase: "finish" };

/** A rotation phase, and the number of phase changes that led to it. */
export interface CountedRotation extends Rotation {
    readonly count: number;
}

/**
 * The latest phase change of a key rotation. It is saved in the Pulumi state before any machine is changed, so it is
 * also available after an interrupted update. Secret.
 */
export interface RotationRecord {
    readonly from: Rotation;
    readonly to: CountedRotation;
    /**
     * All keys that have ever encrypted Secrets or, in `snapshotKeys`, snapshots in S3. They are kept after their seed
     * is deleted, so that older snapshots can still be restored.
     */
    readonly encryptionKeys: readonly string[];
    readonly snapshotKeys: readonly string[];
}

/** The keys of a cluster, as they are saved in the state or planned for an update. */
export interface KeyPlan {
    readonly sources: ReadonlyMap<number, GenerationSource>;
    /** Undefined if no rotation was ever started. */
    readonly record?: RotationRecord | undefined;
}

/** Numbers the phases of all rotations consecutively. */
export function positionOf({ version, phase }: Rotation): number {
    return version * phases.length + phases.indexOf(phase);
}

export function nextPhase({ version, phase }: Rotation): Rotation {
    return phase === "finish"
        ? { version: version + 1, phase: "trust" }
        : { version, phase: phase === "trust" ? "sign" : "finish" };
}

/** The generation that issues certificates and tokens. */
export function signingVersion({ version, phase }: Rotation): number {
    return phase === "trust" ? version - 1 : version;
}

/**
 * The generation of the last finished rotation. New encryption keys are derived only from its seed, because an
 * unfinished rotation can be reverted, which deletes the newer seed.
 */
export function finishedVersion({ version, phase }: Rotation): number {
    return phase === "finish" ? version : version - 1;
}

/**
 * The trusted generations. The one that issues certificates is first, because kubeadm uses the first certificate of a
 * CA file.
 */
export function trustedVersions(rotation: Rotation): number[] {
    return [...new Set([signingVersion(rotation), finishedVersion(rotation), rotation.version])];
}

/** The name of a resource, fingerprint or CA in a generation. */
export function versioned(name: string, version: number): string {
    return version === 1 ? name : `${name}-v${version}`;
}
