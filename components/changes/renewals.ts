import { leafValidityHours } from "../pki/certificates";

/**
 * Returns a certificate renewal date for each node; changing a node's date renews its certificates. A node whose
 * certificates expire within `days` gets today's date. The others keep their date from `before`.
 *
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
 * Returns the issue date for the workers' kubelet serving certificates. Changing the date renews the certificates.
 * The date moves to today if the certificates are missing or expire within the given number of days.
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
