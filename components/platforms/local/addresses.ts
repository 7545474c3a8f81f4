import { IPv6 } from "ipaddr.js";
import { addressAt, parseSubnet, size } from "../../../base/subnet";

const loadBalancer = 5;
const workers = 100;
/**
 * The IP addresses of the two load balancers, as offsets in the subnet: offset 6 in 172.30.0.0/24 is 172.30.0.6.
 * They share a virtual IP at offset 5. In a cluster with only one load balancer, that machine has offset 5.
 */
const pair = { "load-balancer": 6, "load-balancer-2": 7 };
/** The base offset in the subnet for each kind of machine. For example, control-plane-2 is at offset 10 + 2. */
const roles: Readonly<Record<string, number>> = { "control-plane": 10, etcd: 30, worker: workers };
/** The addresses reserved for `workerPools` nodes, as offsets in the subnet: x.x.x.40 to x.x.x.99. */
const others = Array.from({ length: 60 }, (_, index) => 40 + index);
/** How many addresses at the end of the subnet are reserved for gateways and broadcast. */
export const reservedAddresses = 5;

/** Each machine's IP address as an offset in the local subnet, by machine name. */
export type Hosts = Readonly<Record<string, number>>;

/**
 * Returns the IP address of a machine's container. Most addresses follow from the name: worker-2 is x.x.x.102.
 *
 * @param hosts The last octets of the addresses of `workerPools` nodes, by node name.
 */
export function localAddress(subnet: string, name: string, hosts: Hosts = {}): string {
    const host = fixedHost(name) ?? hosts[name];
    if (host === undefined) {
        throw new Error(`${name} is not the name of a local machine`);
    }
    return addressAt(parseSubnet(subnet), host);
}

/** The IPv6 network of a dual-stack cluster's machines: fd6b:172:30:1::/64 for 172.30.1.0/24. */
export function localIpv6Subnet(subnet: string): string {
    return `${localIpv6Address(subnet, "0.0.0.0")}/64`;
}

/** Derives a machine's IPv6 address from its IPv4 address, for example fd6b:172:30:1::1:11 from 172.30.1.11. */
export function localIpv6Address(subnet: string, address: string): string {
    const [network, host] = [subnet.split(".").slice(0, 3), address.split(".").slice(2)];
    return IPv6.parse(`fd6b:${network.join(":")}::${host.join(":")}`).toRFC5952String();
}

/** A load balancer's own IP address, in a cluster where two load balancers share a virtual IP. */
export function pairAddress(subnet: string, name: keyof typeof pair): string {
    return addressAt(parseSubnet(subnet), pair[name]);
}

/** Picks the last octet of the IP address for each new `workerPools` node. Existing nodes keep their addresses. */
export function assignHosts(names: readonly string[], before: Hosts): Hosts {
    const hosts = new Map(Object.entries(before));
    for (const name of names.filter((each) => fixedHost(each) === undefined && !hosts.has(each))) {
        const taken = [...hosts.values()];
        const gone = [...hosts.keys()].find((each) => !names.includes(each));
        // Prefer an unused address, because Pulumi may not have deleted a removed node's container yet.
        const free = others.find((host) => !taken.includes(host)) ?? hosts.get(gone ?? "");
        if (free === undefined) {
            throw new Error(`all ${localPoolLimit} IP addresses reserved for workerPools nodes are in use`);
        }
        if (taken.includes(free)) {
            hosts.delete(gone ?? "");
        }
        hosts.set(name, free);
    }
    return Object.fromEntries(hosts);
}

/** The highest `workerNodes` count for which the Docker subnet has enough IP addresses. */
export function localWorkerLimit(subnet: string): number {
    return size(parseSubnet(subnet)) - 1 - reservedAddresses - workers;
}

/** The maximum total number of `workerPools` nodes. Each node needs one address from a reserved IP range. */
export const localPoolLimit = others.length;

function fixedHost(name: string): number | undefined {
    if (name === "load-balancer") {
        return loadBalancer;
    }
    const [, role = "", number] = /^(control-plane|etcd|worker)-([1-9]\d*)$/.exec(name) ?? [];
    const first = roles[role];
    return first === undefined ? undefined : first + Number(number);
}
