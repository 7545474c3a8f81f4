/** Records which machine was allowed to join the cluster as a node, and when. */
export interface Admission {
    readonly machine: string;
    /** The start time of the `pulumi up` that allowed the machine to join, in ISO 8601. */
    readonly since: string;
    /** The version of the Secrets encryption key that all API servers had when this machine joined. @default 0 */
    readonly keyVersion?: number;
}

/**
 * Returns the Admission for the machine with the ID `machine`. Reuses `recorded`, which the last successful `pulumi up`
 * saved, if it is for the same machine. Otherwise returns a new Admission dated `now`.
 *
 * A failed `pulumi up` saves no Admission, so a retry gets a new timestamp. The timestamp is an input of admit.sh, so
 * Pulumi reruns that script, which renews the machine's bootstrap token.
 */
export function admissionOf(recorded: Admission | undefined, machine: string, now: string, keyVersion = 0): Admission {
    return recorded?.machine === machine
        ? recorded
        : { machine, since: now, ...(keyVersion === 0 ? {} : { keyVersion }) };
}
