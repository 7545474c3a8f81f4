import { mapOf, type Reader, word } from "./readers";

/**
 * Parses kernel parameters. As in sysctl.d, a name may be written with slashes: net/ipv4/ip_forward becomes
 * net.ipv4.ip_forward.
 */
export const sysctls: Reader<Readonly<Record<string, string>>> = (value) =>
    Object.fromEntries(
        Object.entries(mapOf(word)(value)).map(([name, text]) => [
            /^\w+\//.test(name) ? name.replace(/[./]/g, (mark) => (mark === "." ? "/" : ".")) : name,
            text,
        ]),
    );

/** Whether a parameter name has wildcards. */
export function isGlob(name: string): boolean {
    return /[*?[]/.test(name);
}

/** The kernel parameter that is added to the user's `sysctls` if the cluster is dual-stack. */
export const ipv6Forwarding = { "net.ipv6.conf.all.forwarding": "1" };
