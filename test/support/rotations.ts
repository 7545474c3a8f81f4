import assert from "node:assert/strict";
import type { RotationRecord } from "../../components/pki/versions";
import { phases, type Rotation } from "../../config/values/rotation";

/** Parses "2 trust". */
export function phaseOf(text: string): Rotation {
    return { version: parseInt(text), phase: phases.find((phase) => text.endsWith(phase)) ?? assert.fail(text) };
}

/** The record of a fifth change of phase. */
export function recordOf(from: string, to: string, encryptionKeys: readonly string[] = []): RotationRecord {
    return { from: phaseOf(from), to: { ...phaseOf(to), count: 5 }, encryptionKeys, snapshotKeys: [] };
}
