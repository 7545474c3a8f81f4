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
/** The subnet offsets (40 to 99) that can be assigned to `workerPools` nodes. */
const others = Array.from({ length: 60 }, (_, index) => 40 + index);
/** How many addresses at the end of the subnet are reserved for gateways and broadcast. */
export const reservedAddresses = 5;

/** Each machine's IP address as an offset in the local subnet, by machine name. */
export type Hosts = Readonly<Record<string, number>>;

/**
 * The IP address of a local machine. Its offset in the subnet is 5 for load-balancer, 10+N for control-plane-N, 30+N
 * for etcd-N and 100+N for worker-N. Other machines are looked up in the `hosts` argument.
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

/**
 * Assigns subnet offsets to the nodes of `workerPools`. Existing nodes keep theirs, and a new node gets the lowest free
 * one. Offsets of removed nodes are reused last, because their containers may still exist.
 */
export function assignHosts(names: readonly string[], before: Hosts): Hosts {
    const hosts = new Map(Object.entries(before));
    for (const name of names.filter((each) => fixedHost(each) === undefined && !hosts.has(each))) {
        const taken = [...hosts.values()];
        const gone = [...hosts.keys()].find((each) => !names.includes(each));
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

/** How many default workers (worker-1, worker-2, ...) fit into the local subnet. */
export function localWorkerLimit(subnet: string): number {
    return size(parseSubnet(subnet)) - 1 - reservedAddresses - workers;
}

/** How many nodes all `workerPools` together can have. */
export const localPoolLimit = others.length;

function fixedHost(name: string): number | undefined {
    if (name === "load-balancer") {
        return loadBalancer;
    }
    const [, role = "", number] = /^(control-plane|etcd|worker)-([1-9]\d*)$/.exec(name) ?? [];
    const first = roles[role];
    return first === undefined ? undefined : first + Number(number);
}
