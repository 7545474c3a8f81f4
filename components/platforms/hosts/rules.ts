import { IPv4 } from "ipaddr.js";
import { listInShort } from "../../../base/problems";
import { isDualStack } from "../../../base/subnet";
import { ipv6AddressProblem } from "../../../config/rules/dualStack";
import { apiServerPort } from "../../../base/ports";
import { endpointParts, portProblem } from "../../../config/rules/addresses";
import { addressPoolRules } from "../../../config/rules/serving";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { hostHint, isHost, nearest } from "../../../base/names";
import { subnetsContaining } from "../../../config/rules/network";
import { nodeRanges } from "../../../config/rules/labels";
import { poolNameOf } from "../../../config/rules/nodes";
import { numberedNodes, poolsOf } from "../../../config/pools";
import { hostExample, type HostSettings } from "./settings";
import { hostKeyProblem, privateKeyProblems, userProblem } from "../../../config/values/ssh";
import { virtualAddressRules } from "./virtualAddressRules";

/** The entries of `hosts` that the cluster uses. Skips workers that were removed with the config key `withoutNodes`. */
export function usedHosts(config: ClusterConfig): [string, HostSettings][] {
    const used = new Set([...members(config), loadBalancer, secondLoadBalancer, admin]);
    return Object.entries(config.hosts).filter(([name]) => used.has(name));
}

/** The entries of `hosts` whose `ipv6Address` is used: the nodes of a dual-stack cluster. */
export function dualStackHosts(config: ClusterConfig): [string, HostSettings][] {
    const nodes = isDualStack(config) ? poolsOf(config).flatMap((pool) => pool.nodes) : [];
    return Object.entries(config.hosts).filter(([name]) => nodes.includes(name));
}

/** The machine whose address is the endpoint, unless `controlPlaneEndpoint` or `virtualAddress` is set. */
export function endpointMachine({ hosts: given }: ClusterConfig): string {
    return loadBalancer in given ? loadBalancer : "control-plane-1";
}

function members(config: ClusterConfig): string[] {
    return [...etcdNames(config), ...poolsOf(config).flatMap(({ nodes }) => nodes)];
}

/** Validates the configuration for the `hosts` platform. */
export function hostRules(config: ClusterConfig): string[] {
    return [
        ...nameRules(config),
        ...adminRules(config),
        ...bastionRules(config),
        ...endpointRules(config),
        ...virtualAddressRules(config),
        ...Object.entries(config.hosts).flatMap(([name, host]) => hostProblems(config, name, host)),
        ...ipv6Rules(config),
        ...duplicateProblems(config),
        ...addressPoolRules(config, {
            ...Object.fromEntries(Object.entries(config.hosts).map(([name, { address }]) => [name, address])),
            virtualAddress: config.virtualAddress,
        }),
        ...loginRules(config),
    ];
}

/** Checks that exactly one of `hostsKey` and `hostsAgent` is set. */
function loginRules({ hostsKey, hostsAgent }: ClusterConfig): string[] {
    if (hostsAgent === true) {
        return hostsKey === undefined ? [] : ["hostsAgent: cannot be combined with hostsKey; remove one of them"];
    }
    const alternative = hostsKey === undefined ? ", or set `hostsAgent: true` to use your SSH agent" : "";
    return privateKeyProblems("hostsKey", hostsKey, "all machines").map((problem) => problem + alternative);
}

/**
 * Checks that `hosts` lists all of the cluster's machines and no others. A worker that was removed with `withoutNodes`
 * may stay listed.
 */
function nameRules(config: ClusterConfig): string[] {
    const missing = members(config).filter((name) => !(name in config.hosts));
    const known = [...etcdNames(config), ...numberedNodes(config), loadBalancer, secondLoadBalancer, admin];
    return [
        ...(missing.length === 0
            ? []
            : [
                  `hosts: no machine is given for ${missing.join(", ")}; add an entry such as ${missing[0] ?? ""}: ${hostExample}`,
              ]),
        ...Object.keys(config.hosts)
            .filter((name) => !known.includes(name))
            .map((name) => {
                const problem = `hosts: "${name}" is not an expected machine name; `;
                // A name such as "worker-9" belongs to an existing pool, so that pool's node count is probably too low.
                if (poolNameOf(config, name) !== undefined) {
                    return `${problem}increase the pool's node count to include it, or remove the entry`;
                }
                const hint = nearest(name, known);
                return hint === undefined || hint in config.hosts
                    ? `${problem}rename the entry; valid names include ${loadBalancer}, ${nodeRanges(config)}`
                    : `${problem}did you mean ${hint}?`;
            }),
    ];
}

function adminRules({
    hosts: given,
    controlPlaneNodes,
    controlPlaneEndpoint,
    virtualAddress,
}: ClusterConfig): string[] {
    const [balances, administers] = [loadBalancer in given, admin in given];
    if (balances && administers) {
        return [`hosts: kubectl runs on "${loadBalancer}", so the machine "${admin}" is not needed; remove its entry`];
    }
    return !balances &&
        (administers || controlPlaneNodes > 1) &&
        controlPlaneEndpoint === undefined &&
        virtualAddress === undefined
        ? [
              `controlPlaneEndpoint: is missing, and "hosts" has no ${loadBalancer} entry; set controlPlaneEndpoint to the address of your own load balancer ` +
                  "(for example api.example.com:6443), or set virtualAddress",
          ]
        : [];
}

/** Checks the SSH jump host: `hostsJumpHost`, or `hostsBastion`, which must name an entry of `hosts`. */
function bastionRules({ hosts: given, hostsBastion, hostsJumpHost }: ClusterConfig): string[] {
    if (hostsJumpHost !== undefined) {
        return [
            ...(hostsBastion === undefined
                ? []
                : ["hostsJumpHost: cannot be combined with hostsBastion; remove one of them"]),
            ...loginProblems(hostsJumpHost).map((problem) => `hostsJumpHost: ${problem}`),
        ];
    }
    const [other] = [loadBalancer, admin].filter((name) => name in given);
    return hostsBastion === undefined || hostsBastion in given
        ? []
        : [
              `hostsBastion: there is no ${hostsBastion} entry under "hosts"; ${other === undefined ? "add it" : `use ${other}`}, or remove hostsBastion`,
          ];
}

/**
 * Validates `controlPlaneEndpoint` for a cluster with one load balancer. The port must be 6443, and the host must not
 * be the address of another machine in `hosts`.
 */
function endpointRules({ hosts: given, controlPlaneEndpoint, virtualAddress }: ClusterConfig): string[] {
    const balancer = given[loadBalancer];
    if (balancer === undefined || controlPlaneEndpoint === undefined || virtualAddress !== undefined) {
        return [];
    }
    const { host, port } = endpointParts(controlPlaneEndpoint);
    const [other] =
        Object.entries(given).find(([name, { address }]) => name !== loadBalancer && address === host) ?? [];
    return [
        ...(host === "" || port === apiServerPort
            ? []
            : [`controlPlaneEndpoint: the ${loadBalancer} does not listen on port ${port}; use ${apiServerPort}`]),
        ...(other === undefined
            ? []
            : [
                  `controlPlaneEndpoint: ${host} is the address of ${other}, not of the ${loadBalancer}; ` +
                      `use ${balancer.address}, or remove the key`,
              ]),
    ];
}

function hostProblems(config: ClusterConfig, name: string, settings: HostSettings): string[] {
    const address = addressProblem(config, settings.address);
    return [...(address === undefined ? [] : [`address: ${address}`]), ...loginProblems(settings)].map(
        (problem) => `hosts: ${name}: ${problem}`,
    );
}

function loginProblems({ host, port, user, hostKey }: Omit<HostSettings, "address">): string[] {
    const problems = [
        [
            "host",
            host === undefined || isHost(host)
                ? undefined
                : `"${host}" is neither a hostname nor an IP address; ${hostHint(host, "node.example.com")}`,
        ],
        ["port", port === undefined ? undefined : portProblem(port)],
        ["user", userProblem(user, port)],
        ["hostKey", hostKeyProblem(hostKey, "the machine")],
    ];
    return problems.flatMap(([field, problem]) => (problem === undefined ? [] : [`${field ?? ""}: ${problem}`]));
}

function addressProblem(config: ClusterConfig, address: string): string | undefined {
    if (!IPv4.isValidFourPartDecimal(address) || IPv4.parse(address).range() === "loopback") {
        const hint = /^[a-z][^:]*$/i.test(address) ? '; a name for SSH goes in "host"' : "";
        return `"${address}" is not an IPv4 address that the other machines can reach; expected a value like 10.0.0.11${hint}`;
    }
    const [inside] = subnetsContaining(config, address);
    return inside === undefined
        ? undefined
        : `${address} lies in ${inside} ${config[inside]}; choose subnets that do not overlap`;
}

function ipv6Rules(config: ClusterConfig): string[] {
    return dualStackHosts(config).flatMap(([name, { ipv6Address }], index, all) => {
        const [other] = all.slice(0, index).find(([, host]) => host.ipv6Address === ipv6Address) ?? [];
        const problem =
            ipv6AddressProblem(config, ipv6Address) ??
            (other && `${ipv6Address ?? ""} is also the address of ${other}`);
        return problem === undefined ? [] : [`hosts: ${name}: ipv6Address: ${problem}`];
    });
}

/** Reports duplicate addresses and host keys: one machine listed twice, or machines cloned with their keys. */
function duplicateProblems({ hosts: given }: ClusterConfig): string[] {
    const sharing = (field: "address" | "hostKey", title: string): string[] => {
        const groups = new Map<string, string[]>();
        for (const [name, { [field]: value }] of Object.entries(given)) {
            groups.set(value, [...(groups.get(value) ?? []), name]);
        }
        return [...groups.values()]
            .filter(({ length }) => length > 1)
            .map(([first = "", ...others]) => {
                const names = listInShort(others, 5);
                return `hosts: ${names} ${others.length === 1 ? "has" : "have"} the same ${title} as ${first}`;
            });
    };
    const advice = "if the machine is a clone, delete its SSH host keys, run ssh-keygen -A and restart sshd";
    return [
        ...sharing("address", "address"),
        ...sharing("hostKey", "host key").map((problem) => `${problem}; ${advice}`),
    ];
}
