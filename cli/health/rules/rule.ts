import type { Described } from "../../stack/described";
import type { Finding } from "../finding";
import type { Observation } from "../observation";

/** Thresholds that the user can set. */
export interface Limits {
    /** Report certificates that expire in fewer than this many days. */
    readonly certificateDays: number;
    /** The Kubernetes version of a planned upgrade. Anything that would block the upgrade is reported as a problem. */
    readonly upgradeTo?: string;
}

export const defaultLimits: Limits = { certificateDays: 30 };

/** A health check: compares a cluster's observed state (`seen`) with the stack's desired state (`described`). */
export type Rule = (described: Described, seen: Observation, limits: Limits) => Finding[];
