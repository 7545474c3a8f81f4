import { IPv4 } from "ipaddr.js";

const label = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
const qualified = /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;

/** Whether a name is a valid Kubernetes DNS label (RFC 1123). */
export function isDnsLabel(name: string): boolean {
    return new RegExp(`^${label}$`).test(name);
}

/** Whether a name is a valid Kubernetes DNS subdomain (RFC 1123): labels separated by dots. */
export function isDnsSubdomain(name: string): boolean {
    return name.length <= 253 && name.split(".").every(isDnsLabel);
}

/**
 * Whether a string is an IPv4 address or a DNS name. 10.0.0.256 is neither: a name cannot end in a number (RFC 1123
 * §2.1).
 */
export function isHost(text: string): boolean {
    return IPv4.isValidFourPartDecimal(text) || (isDnsSubdomain(text) && !/(^|\.)\d+$/.test(text));
}

/** The hint for an invalid host name: points out an underscore if there is one, otherwise gives an example. */
export function hostHint(text: string, example: string): string {
    return text.includes("_") ? 'a DNS name cannot contain "_"' : `for example ${example}`;
}

/** Whether a string is a valid registry name: a host with an optional port. */
export function isRegistry(text: string): boolean {
    return isHost(text.replace(/:\d{1,5}$/, ""));
}

/** Masks the credentials in a URL so that it can be printed. */
export function maskCredentials(url: string): string {
    return url.replace(/\/\/.*@/, "//…@");
}

/** Validates a label or taint key. Returns the error message, or undefined if valid. */
export function keyProblem(key: string): string | undefined {
    const [name = "", prefix, ...rest] = key.split("/").reverse();
    if (rest.length > 0 || (prefix !== undefined && !isDnsSubdomain(prefix))) {
        return `"${key}" has a prefix that is not a DNS subdomain; a valid key looks like example.com/pool`;
    }
    if (!qualified.test(name)) {
        return `"${key}" is not a valid key; use 1 to 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends`;
    }
    return undefined;
}

/** Validates a label or taint value. Returns the error message, or undefined if valid. */
export function valueProblem(value: string): string | undefined {
    return value === "" || qualified.test(value)
        ? undefined
        : `"${value}" is not a valid value; use up to 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends`;
}

/** The strings that occur more than once in a list. */
export function repeated(texts: readonly string[]): string[] {
    return [...new Set(texts.filter((text, index) => texts.indexOf(text) < index))];
}

/** The known name most similar to `name`, if any is close enough to suggest a typo. */
export function nearest(name: string, known: readonly string[]): string | undefined {
    const ranked = known
        .map((candidate) => ({ candidate, distance: distance(name.toLowerCase(), candidate.toLowerCase()) }))
        .filter((each) => each.distance <= Math.max(2, name.length / 3))
        .sort((a, b) => a.distance - b.distance);
    return ranked[0]?.candidate;
}

/** Suggests the closest known name, as "did you mean NAME?". If no name is close, returns `otherwise`. */
export function didYouMean(name: string, known: readonly string[], otherwise: string): string {
    const meant = nearest(name, known);
    return meant === undefined ? otherwise : `did you mean ${meant}?`;
}

/** Levenshtein distance: how many letters to add, remove or change. */
export function distance(from: string, to: string): number {
    let row = Array.from({ length: to.length + 1 }, (_, column) => column);
    for (let index = 0; index < from.length; index++) {
        const next = [index + 1];
        for (let column = 0; column < to.length; column++) {
            const changed = (row[column] ?? 0) + (from[index] === to[column] ? 0 : 1);
            next.push(Math.min(changed, (row[column + 1] ?? 0) + 1, (next[column] ?? 0) + 1));
        }
        row = next;
    }
    return row[to.length] ?? 0;
}
