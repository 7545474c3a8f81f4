/** Records which machine was allowed to join the cluster as a node, and when. */
export interface Admission {
    readonly machine: string;
    /** The start time of the `pulumi up` that allowed the machine to join, in ISO 8601. */
    readonly since: string;
    /** The version of the Secrets encryption key that all API servers had when this machine joined. @default 0 */
    readonly keyVersion?: number;
}

/**
 * Returns `recorded` if it belongs to `machine`, otherwise a new record with the timestamp `now`. A failed `pulumi up`
 * does not save the new record, so a retry gets a later timestamp, which makes Pulumi recreate the bootstrap token.
 */
export function admissionOf(recorded: Admission | undefined, machine: string, now: string, keyVersion = 0): Admission {
    return recorded?.machine === machine
        ? recorded
        : { machine, since: now, ...(keyVersion === 0 ? {} : { keyVersion }) };
}
