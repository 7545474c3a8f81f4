import { IPv6 } from "ipaddr.js";
import { type Json, textList, word } from "./readers";

/**
 * Parses one CIDR, or several as a list or separated by commas, into "IPv4,IPv6". Each keeps its spelling, which must
 * match the kubeadm-config of an adopted cluster.
 */
export function subnets(value: Json): string {
    return textList(typeof value === "object" ? value : word(value))
        .flatMap((each) => each.split(/\s+/))
        .filter((cidr) => cidr !== "")
        .join(",");
}

/** Normalizes an IPv6 address to the notation that Kubernetes reports. Invalid text is rejected later. */
export function ipv6Address(value: Json): string {
    const given = word(value);
    return IPv6.isValid(given) ? IPv6.parse(given).toRFC5952String() : given;
}
