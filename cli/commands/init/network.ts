import { IPv4 } from "ipaddr.js";
import { overlap, parseSubnet } from "../../../base/subnet";
import type { NetworkRoute, ServerFacts } from "./facts";

type Network = Pick<ServerFacts, "addresses" | "routes" | "sshAddress">;

/** Bridges for a server's own containers and virtual machines. */
const internalDevice = /^(docker|br-[0-9a-f]{12}|virbr|lx[cd]br|incusbr|podman|cni|flannel|cilium)/;

const spareSubnets = ["172.20", "172.21", "172.28", "172.29", "10.200", "10.201", "100.72", "100.73"].map(
    (start) => `${start}.0.0/16`,
);

/** The address at which the `others` most likely reach a server. */
export function chooseAddress(
    server: Network,
    others: readonly Network[],
    virtualAddress?: string,
): string | undefined {
    const { routes, sshAddress } = server;
    const isPrivate = (address: string): boolean => IPv4.parse(address).range() === "private";
    const leadsToOthers = ({ cidr }: NetworkRoute): boolean =>
        !cidr.endsWith("/0") && others.every(({ addresses }) => addresses.some((each) => contains(cidr, each)));
    // Each preference narrows the choice, unless no address is left.
    const preferences: readonly ((address: string) => boolean)[] = [
        (address) => address !== virtualAddress,
        (address) => virtualAddress !== undefined && contains(linkOf(server, address)?.cidr, virtualAddress),
        (address) => !internalDevice.test(linkOf(server, address)?.device ?? ""),
        // Behind VirtualBox's NAT, for example, all servers have the same address.
        (address) => !others.some(({ addresses }) => addresses.includes(address)),
        (address) =>
            others.length > 0 &&
            isPrivate(address) &&
            routes.some((route) => contains(route.cidr, address) && leadsToOthers(route)),
        (address) => address === sshAddress,
        (address) =>
            routes.some(({ cidr, device }) => cidr.endsWith("/0") && device === linkOf(server, address)?.device),
    ];
    return preferences.reduce((left, prefers) => {
        const preferred = left.length > 1 ? left.filter(prefers) : [];
        return preferred.length > 0 ? preferred : left;
    }, server.addresses)[0];
}

/** The route of the subnet in which a server has an address. */
export function linkOf({ routes }: Pick<Network, "routes">, address: string): NetworkRoute | undefined {
    return routes
        .filter(({ cidr, isOnLink }) => isOnLink && contains(cidr, address))
        .sort((a, b) => parseSubnet(b.cidr).prefix - parseSubnet(a.cidr).prefix)[0];
}

/** A server's addresses, and the networks that it has routes to. A VPN's halves of the default route do not count. */
export function networksOf({ addresses, routes }: Network): string[] {
    return [
        ...routes.map(({ cidr }) => cidr).filter((cidr) => parseSubnet(cidr).prefix >= 8),
        ...addresses.map((address) => `${address}/32`),
    ];
}

/** `wanted` if it overlaps nothing that is taken, or else a spare subnet, if one is free. */
export function freeSubnet(wanted: string, taken: readonly string[]): string | undefined {
    return [wanted, ...spareSubnets].find((subnet) => !taken.some((cidr) => overlaps(subnet, cidr)));
}

export function contains(cidr: string | undefined, address: string): boolean {
    return cidr !== undefined && overlaps(cidr, `${address}/32`);
}

export function overlaps(one: string, other: string): boolean {
    return overlap(parseSubnet(one), parseSubnet(other));
}
