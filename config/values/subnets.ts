import { IPv6 } from "ipaddr.js";
import { type Json, textList, word } from "./readers";

/**
 * Parses a CIDR or a list of CIDRs into one comma-separated string. The CIDRs are not normalized, because when an
 * existing cluster is adopted they must match its kubeadm-config exactly.
 */
export function subnets(value: Json): string {
    return textList(typeof value === "object" ? value : word(value))
        .flatMap((each) => each.split(/\s+/))
        .filter((cidr) => cidr !== "")
        .join(",");
}

/** Normalizes an IPv6 address to the canonical form that Kubernetes uses. Does not validate the address. */
export function ipv6Address(value: Json): string {
    const given = word(value);
    return IPv6.isValid(given) ? IPv6.parse(given).toRFC5952String() : given;
}
