import { IPv4 } from "ipaddr.js";
import { overlap, parseSubnet, type Subnet } from "../../../base/subnet";
import type { Finding } from "./finding";

/** A Docker network on this computer. */
export interface DockerNetwork {
    readonly name: string;
    /** The network's CIDR ranges, such as 172.17.0.0/16. */
    readonly subnets: readonly string[];
}

/** An entry of this computer's routing table. */
export interface Route {
    readonly device: string;
    /** In CIDR notation; 0.0.0.0/0 is the default route. */
    readonly to: string;
    /** The IP address of the next hop. Absent for a directly connected network. */
    readonly gateway?: string;
}

const defaultRoute = "0.0.0.0/0";

/** Subnets to suggest if the configured one is in use. */
const suggestions = ["172.30.0.0/24", "172.29.0.0/24", "172.28.0.0/24", "10.210.0.0/24", "192.168.210.0/24"];

/** This computer's networks. */
interface Networks {
    /** All Docker networks except the one that belongs to this cluster. */
    readonly ofDocker: readonly DockerNetwork[];
    readonly routes: readonly Route[];
    /** The computer's own addresses. */
    readonly addresses: readonly string[];
}

/** Conflicts between the subnet of the local machines and this computer's networks. */
export function subnetFindings(localSubnet: string, networks: Networks): Finding[] {
    const subnet = parseSubnet(localSubnet);
    const problem = conflict(subnet, networks);
    if (problem !== undefined) {
        const free = freeSubnet(localSubnet, networks);
        const other = free === undefined ? "another subnet" : `another subnet, for example ${free}`;
        return [{ isProblem: true, text: `localSubnet: ${localSubnet} ${problem}; choose ${other}` }];
    }
    return routesTo(subnet, networks).map(({ to, device }) => ({
        isProblem: false,
        text: `localSubnet: ${localSubnet} overlaps this computer's route to ${to}, so the overlapping addresses are unreachable through ${device} while the cluster runs`,
    }));
}

/** Describes how `subnet` conflicts with this computer's networks; undefined if there is no conflict. */
function conflict(subnet: Subnet, networks: Networks): string | undefined {
    const isIn = (address = "0.0.0.0"): boolean => overlap(subnet, parseSubnet(`${address}/32`));
    for (const { name, subnets } of networks.ofDocker) {
        const found = subnets.find(overlaps(subnet));
        if (found !== undefined) {
            return `overlaps ${found}, used by the Docker network ${name}`;
        }
    }
    const own = networks.addresses.find(isIn);
    if (own !== undefined) {
        return `contains this computer's address ${own}`;
    }
    const router = networks.routes.find(({ gateway }) => isIn(gateway))?.gateway;
    if (router !== undefined) {
        return `contains this computer's gateway ${router}`;
    }
    // Report an overlapping route that is at least as specific as the subnet. Traffic for the machines would follow
    // that route instead of reaching the Docker network.
    const narrower = routesTo(subnet, networks).find(({ to }) => parseSubnet(to).prefix >= subnet.prefix);
    return narrower && `overlaps the route to ${narrower.to} on ${narrower.device}`;
}

function routesTo(subnet: Subnet, { routes }: Networks): Route[] {
    return routes.filter(({ to }) => to !== defaultRoute && overlaps(subnet)(to));
}

function freeSubnet(localSubnet: string, { ofDocker, routes }: Networks): string | undefined {
    const routed = routes.map(({ to, gateway }) => (gateway === undefined ? to : `${gateway}/32`));
    const taken = [
        localSubnet,
        ...ofDocker.flatMap(({ subnets }) => subnets),
        ...routed.filter((to) => to !== defaultRoute),
    ];
    return suggestions.find((cidr) => !taken.some(overlaps(parseSubnet(cidr))));
}

function overlaps(subnet: Subnet): (cidr: string) => boolean {
    return (cidr) => IPv4.isValidCIDR(cidr) && overlap(subnet, parseSubnet(cidr));
}

/** Parses /proc/net/route. Skips the routes of Docker's networks, which can remain after Docker stops. */
export function parseRoutes(table: string): Route[] {
    return table
        .trim()
        .split("\n")
        .slice(1)
        .map((line) => line.split(/\s+/))
        .filter(([device = ""]) => !/^(docker\d|br-[0-9a-f]{12}$)/.test(device))
        .map(([device = "", destination = "", gateway = "", , , , , mask = ""]) => ({
            device,
            to: `${address(destination)}/${IPv4.parse(address(mask)).prefixLengthFromSubnetMask() ?? 32}`,
            ...(/^0+$/.test(gateway) ? {} : { gateway: address(gateway) }),
        }));
}

/** Converts the kernel's little-endian hexadecimal address to dotted notation. */
function address(hex: string): string {
    return (hex.match(/../g) ?? [])
        .reverse()
        .map((byte) => parseInt(byte, 16))
        .join(".");
}
