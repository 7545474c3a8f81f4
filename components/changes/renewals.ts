import { leafValidityHours } from "../pki/certificates";

/**
 * Returns the date of each node's latest certificate renewal. A node whose certificates expire within `days` gets
 * today's date, and that change triggers the renewal.
 *
 * @param before - the dates that the previous `pulumi up` saved
 * @param expiries - the earliest certificate expiry date of each node, such as `2027-11-21`
 */
export function renewals(
    before: Readonly<Record<string, string>>,
    expiries: Readonly<Record<string, string>>,
    { today, days }: { readonly today: string; readonly days: number },
): Record<string, string> {
    const limit = Date.parse(today) + days * 24 * 3600 * 1000;
    const found = Object.entries(expiries).flatMap(([node, expiry]): [string, string][] => {
        const day = Date.parse(expiry) < limit ? today : before[node];
        return day === undefined ? [] : [[node, day]];
    });
    return Object.fromEntries(found);
}

/**
 * Returns the issue date of the workers' kubelet serving certificates. If they are missing or expire within `days`,
 * returns today's date, which triggers new certificates.
 *
 * @param before - the issue date of the existing certificates
 */
export function issueDate(
    before: string | undefined,
    { today, days }: { readonly today: string; readonly days: number },
): string {
    const hoursUsed = (Date.parse(today) - Date.parse(before ?? "")) / 3_600_000;
    return before !== undefined && hoursUsed + days * 24 < leafValidityHours ? before : today;
}
