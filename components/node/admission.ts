/** Records which machine was allowed to join the cluster as a node, and when. */
export interface Admission {
    readonly machine: string;
    /** The start time of the `pulumi up` that allowed the machine to join, in ISO 8601. */
    readonly since: string;
    /**
     * The version of the Secrets encryption key that all API servers already had when this machine joined. A new
     * control plane starts with this version, so that the others can read what it writes. @default 0
     */
    readonly keyVersion?: number;
}

/**
 * Returns `recorded` if it is for the same machine, otherwise a new `Admission` dated `now`.
 *
 * A failed update saves no `Admission`, so a retry gets a new date. The date is an input of the script that creates the
 * bootstrap token, so the retry also renews the token.
 */
export function admissionOf(recorded: Admission | undefined, machine: string, now: string, keyVersion = 0): Admission {
    return recorded?.machine === machine
        ? recorded
        : { machine, since: now, ...(keyVersion === 0 ? {} : { keyVersion }) };
}
