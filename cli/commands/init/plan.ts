/* Decides from the servers' facts what the stack file says, and what must be fixed first. */
import { IPv4 } from "ipaddr.js";
import { ipv4Part, isDualStack } from "../../../base/subnet";
import { sshPort } from "../../../components/machine/machine";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { defaults } from "../../../config/defaults";
import type { ServerFacts } from "./facts";
import { Findings } from "./findings";
import { chooseAddress, contains, freeSubnet, linkOf, networksOf, overlaps } from "./network";
import type { Member } from "./roles";
import type { Settings } from "./settings";
import type { Route } from "./sshConfig";

interface Login {
    readonly route: Pick<Route, "hostName" | "port" | "user">;
    readonly hostKey: string;
}

export interface SeenServer extends Login, Pick<Member, "name" | "label" | "role" | "address"> {
    readonly facts: ServerFacts;
}

export interface Plan {
    readonly settings: Settings;
    readonly problems: readonly string[];
    readonly warnings: readonly string[];
    /** The servers, with the addresses chosen. */
    readonly servers: readonly SeenServer[];
}

type Given = Partial<Pick<ClusterConfig, "virtualAddress" | "allowCgroupV1" | "podSubnet" | "serviceSubnet">>;

/** The minimums of components/node/parts/preflight.sh. */
const needs = {
    "control-plane": { cpus: 2, memory: 1700, disk: 2048 },
    worker: { cpus: 1, memory: 900, disk: 2048 },
    etcd: { cpus: 1, memory: 0, disk: 2048 },
};

export function planHosts(seen: readonly SeenServer[], jump: Login | undefined, given: Given): Plan {
    const [problems, warnings] = [new Findings(), new Findings()];
    const servers = seen.map((server) => {
        const others = seen.filter((other) => other !== server).map(({ facts }) => facts);
        return { ...server, address: server.address ?? chooseAddress(server.facts, others, given.virtualAddress) };
    });
    for (const server of servers) {
        problems.add(
            server.label,
            ...systemProblems(server),
            ...addressProblems(server, given),
            ...twinProblems(server, servers),
        );
        if (Math.abs(server.facts.secondsAhead) > 60) {
            warnings.add(server.label, "the clock differs from this computer's by more than a minute; set up NTP");
        }
    }
    const withCgroupV1 = servers.filter(({ role, facts }) => role !== "etcd" && !facts.hasCgroupV2);
    for (const { label } of withCgroupV1) {
        (given.allowCgroupV1 === false ? problems : warnings).add(
            label,
            `cgroup v1 is deprecated, and ${given.allowCgroupV1 === false ? "needs" : "the stack gets"} allowCgroupV1: true; boot with cgroup v2 if you can`,
        );
    }
    const settings = {
        ...chooseSubnets(servers, given, problems, warnings),
        ...(withCgroupV1.length > 0 && { allowCgroupV1: true }),
        ...(jump && { hostsJumpHost: loginFields(jump) }),
        hosts: Object.fromEntries(servers.map((server) => [server.name, hostEntry(server, given)])),
    };
    return { settings, servers, problems: problems.lines, warnings: warnings.lines };
}

function systemProblems({ facts, role, route: { user } }: SeenServer): string[] {
    const { system, sudoError, used, cpus, memoryMebibytes: memory, diskMebibytes: disk } = facts;
    if (!/^Linux (x86_64|aarch64)$/.test(system)) {
        return [`${system} is not supported; use Linux on x86_64 or aarch64`];
    }
    const [needed, kind] = [needs[role], role.replace("-", " ")];
    const lacksSudo = sudoError?.includes("not found") === true;
    return messagesOf([
        [lacksSudo, "sudo is not installed; install it, even for root"],
        [
            sudoError !== undefined && !lacksSudo,
            `${user} cannot use sudo without a password (${sudoError ?? ""}); add "${user} ALL=(ALL) NOPASSWD: ALL" with visudo`,
        ],
        [!facts.hasSystemd, "systemd is not running; the kubelet and containerd need it"],
        [facts.hasSystemd && !facts.hasMachineId, "/etc/machine-id is empty; run systemd-machine-id-setup"],
        [cpus < needed.cpus, `has ${cpus} CPU; a ${kind} needs ${needed.cpus}`],
        [memory < needed.memory, `has ${memory} MiB of memory; a ${kind} needs ${needed.memory} MiB`],
        [disk < needed.disk, `has ${disk} MiB free in /var/lib; ${needed.disk} MiB are needed`],
        [
            used !== undefined,
            `${used ?? ""}; use a fresh one, or see npx pulumi-kubeadm adopt --help for a running cluster`,
        ],
    ]);
}

function addressProblems({ address, facts, role }: SeenServer, { virtualAddress }: Given): string[] {
    if (address === undefined) {
        return ["has no IPv4 address that other machines can reach"];
    }
    if (!facts.addresses.includes(address)) {
        return [`the inventory's ip ${address} is not one of its addresses; use ${facts.addresses.join(" or ")}`];
    }
    if (virtualAddress === undefined) {
        return [];
    }
    const subnet = linkOf(facts, address)?.cidr ?? `${address}/32`;
    const ends = [IPv4.networkAddressFromCIDR(subnet), IPv4.broadcastAddressFromCIDR(subnet)].map(String);
    return messagesOf([
        [
            facts.addresses.includes(virtualAddress),
            `already has the virtualAddress ${virtualAddress}; choose an unused one`,
        ],
        [
            role === "control-plane" && (!contains(subnet, virtualAddress) || ends.includes(virtualAddress)),
            `the virtualAddress ${virtualAddress} is not a host address of the subnet ${subnet}; choose one that is, or use --endpoint with a load balancer`,
        ],
    ]);
}

function twinProblems(server: SeenServer, all: readonly SeenServer[]): string[] {
    const { hostKey, address } = server;
    const others = all.filter((other) => other !== server);
    return messagesOf([
        [
            address !== undefined && others.some((other) => other.address === address),
            `have the same address, ${address ?? ""}; list each server once`,
        ],
        [
            others.some((other) => other.hostKey === hostKey && other.address !== address),
            "share a host key; on each clone, delete /etc/ssh/ssh_host_*, run ssh-keygen -A and restart sshd",
        ],
    ]);
}

/** Replaces a default subnet that overlaps the servers' networks. The user's own may lie within a wider route. */
function chooseSubnets(servers: readonly SeenServer[], given: Given, problems: Findings, warnings: Findings): Settings {
    const networks = [...new Set(servers.flatMap(({ facts }) => networksOf(facts)))];
    const links = servers.flatMap(({ facts }) => facts.addresses.flatMap((each) => linkOf(facts, each)?.cidr ?? []));
    const chosen: Record<string, string> = {};
    for (const [key, other] of [
        ["podSubnet", "serviceSubnet"],
        ["serviceSubnet", "podSubnet"],
    ] as const) {
        const wanted = ipv4Part(given[key] ?? defaults[key]);
        const conflict = (key in given ? links : networks).find((cidr) => overlaps(cidr, wanted));
        if (conflict === undefined) {
            continue;
        }
        const free = freeSubnet(wanted, [...networks, ipv4Part(chosen[other] ?? given[other] ?? defaults[other])]);
        if (key in given || free === undefined) {
            problems.add(
                key,
                `${wanted} overlaps the servers' network ${conflict}; choose another with --set ${key}=CIDR`,
            );
        } else {
            warnings.add(
                key,
                `the default ${wanted} overlaps the servers' network ${conflict}, so the stack uses ${free}`,
            );
            chosen[key] = free;
        }
    }
    return chosen;
}

function hostEntry(server: SeenServer, { podSubnet = "" }: Given): Settings {
    const { address, facts } = server;
    const device = address !== undefined && facts.addresses.includes(address) && linkOf(facts, address)?.device;
    const ipv6 = facts.ipv6.find((each) => each.device === device) ?? facts.ipv6[0];
    return {
        address,
        ...(isDualStack({ podSubnet }) && ipv6 && { ipv6Address: ipv6.address }),
        ...loginFields(server, address),
    };
}

function loginFields({ route: { hostName, port, user }, hostKey }: Login, address?: string): Settings {
    return { ...(hostName !== address && { host: hostName }), ...(port !== sshPort && { port }), user, hostKey };
}

function messagesOf(checks: readonly (readonly [applies: boolean, message: string])[]): string[] {
    return checks.flatMap(([applies, message]) => (applies ? [message] : []));
}
