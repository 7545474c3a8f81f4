import { IPv4 } from "ipaddr.js";

/** An IPv4 subnet. */
export interface Subnet {
    /** The network address as an integer. */
    readonly first: number;
    readonly prefix: number;
}

/** Drops the IPv6 CIDR, if there is one: "10.244.0.0/16,fd00::/56" becomes "10.244.0.0/16". */
export function ipv4Part(subnets: string): string {
    return subnets.replace(/,.*/, "");
}

/** The IPv6 CIDR of `podSubnet` or `serviceSubnet`, if there is one. */
export function ipv6Part(subnets: string): string | undefined {
    return /,(.*)/.exec(subnets)?.[1];
}

export function isDualStack({ podSubnet }: { readonly podSubnet: string }): boolean {
    return ipv6Part(podSubnet)?.includes(":") === true;
}

export function parseSubnet(cidr: string): Subnet {
    const [, prefix] = IPv4.parseCIDR(cidr);
    return { first: toNumber(IPv4.networkAddressFromCIDR(cidr).toString()), prefix };
}

/** How many addresses a subnet has. */
export function size(subnet: Subnet): number {
    return 2 ** (32 - subnet.prefix);
}

/** Whether two subnets share an address. */
export function overlap(a: Subnet, b: Subnet): boolean {
    return a.first < b.first + size(b) && b.first < a.first + size(a);
}

/** The address at an offset from the subnet's network address. */
export function addressAt(subnet: Subnet, place: number): string {
    const value = subnet.first + place;
    return [24, 16, 8, 0].map((bits) => String(Math.floor(value / 2 ** bits) % 256)).join(".");
}

function toNumber(address: string): number {
    return IPv4.parse(address).octets.reduce((sum, octet) => sum * 256 + octet, 0);
}
