import { IPv4 } from "ipaddr.js";
import { apiServerPort } from "../../../base/ports";
import { endpointParts, portProblem } from "../../../config/rules/addresses";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { hostHint, isHost, nearest } from "../../../base/names";
import { subnetsAround } from "../../../config/rules/network";
import { spans } from "../../../config/rules/labels";
import { poolNameOf } from "../../../config/rules/nodes";
import { numberedNodes, poolsOf } from "../../../config/pools";
import { hostExample, type HostSettings } from "./settings";
import { hostKeyProblem, privateKeyProblems, userProblem } from "../../../config/values/ssh";
import { virtualAddressRules } from "./virtualAddressRules";

/** The machines that become something, by name: not those of workers that are taken out. */
export function usedHosts(config: ClusterConfig): [string, HostSettings][] {
    const used = new Set([...members(config), loadBalancer, secondLoadBalancer, admin]);
    return Object.entries(config.hosts).filter(([name]) => used.has(name));
}

function members(config: ClusterConfig): string[] {
    return [...etcdNames(config), ...poolsOf(config).flatMap(({ nodes }) => nodes)];
}

/** What platform hosts needs to know. */
export function hostRules(config: ClusterConfig): string[] {
    return [
        ...nameRules(config),
        ...adminRules(config),
        ...bastionRules(config),
        ...endpointRules(config),
        ...virtualAddressRules(config),
        ...Object.entries(config.hosts).flatMap(([name, host]) => hostProblems(config, name, host)),
        ...twins(config),
        ...privateKeyProblems("hostsKey", config.hostsKey, "all machines"),
    ];
}

/** Each machine of the cluster has an entry, and each entry is one; that of a worker which is taken out may stay. */
function nameRules(config: ClusterConfig): string[] {
    const missing = members(config).filter((name) => !(name in config.hosts));
    const known = [...etcdNames(config), ...numberedNodes(config), loadBalancer, secondLoadBalancer, admin];
    return [
        ...(missing.length === 0
            ? []
            : [
                  `hosts: no machine is given for ${missing.join(", ")}; for example ${missing[0] ?? ""}: ${hostExample}`,
              ]),
        ...Object.keys(config.hosts)
            .filter((name) => !known.includes(name))
            .map((name) => {
                const problem = `hosts: "${name}" is no machine of this cluster; `;
                // A name of another number is another node, and no misspelling.
                if (poolNameOf(config, name) !== undefined) {
                    return `${problem}raise the number of its pool, or take the machine out`;
                }
                const hint = nearest(name, known);
                return hint === undefined || hint in config.hosts
                    ? `${problem}give it the name of what it becomes: ${loadBalancer}, ${spans(config)}`
                    : `${problem}did you mean ${hint}?`;
            }),
    ];
}

function adminRules({ hosts: given, controlPlaneEndpoint, virtualAddress }: ClusterConfig): string[] {
    const [balances, administers] = [loadBalancer in given, admin in given];
    if (balances && administers) {
        return [`hosts: kubectl runs on the ${loadBalancer}; take ${admin} out`];
    }
    if (!balances && !administers) {
        return [
            `hosts: there is neither a ${loadBalancer}, where HAProxy is set up, ` +
                `nor, with a load balancer of yours, a machine ${admin}, where kubectl runs; give one of them`,
        ];
    }
    return administers && controlPlaneEndpoint === undefined && virtualAddress === undefined
        ? [
              `controlPlaneEndpoint: without a ${loadBalancer} in hosts, it is that of yours; ` +
                  "for example api.example.com:6443; or set virtualAddress",
          ]
        : [];
}

/** The way to the other machines is over the one that kubectl runs on: it reaches the cluster anyway. */
function bastionRules({ hosts: given, hostsBastion }: ClusterConfig): string[] {
    const [other] = [loadBalancer, admin].filter((name) => name in given);
    return hostsBastion === undefined || hostsBastion in given
        ? []
        : [
              `hostsBastion: there is no ${hostsBastion} in hosts; ${other === undefined ? "add it" : `use ${other}`}, or leave it out`,
          ];
}

/** The endpoint of a cluster whose load balancer is set up, which is no other machine. */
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
            : [`controlPlaneEndpoint: the ${loadBalancer} does not answer at port ${port}; use ${apiServerPort}`]),
        ...(other === undefined
            ? []
            : [
                  `controlPlaneEndpoint: ${host} is the address of ${other}, not of the ${loadBalancer}; ` +
                      `use ${balancer.address}, or leave it out`,
              ]),
    ];
}

function hostProblems(config: ClusterConfig, name: string, settings: HostSettings): string[] {
    const { address, host, port, user, hostKey } = settings;
    const problems = [
        ["address", addressProblem(config, address)],
        [
            "host",
            host === undefined || isHost(host)
                ? undefined
                : `"${host}" is neither a name nor an address; ${hostHint(host, "node.example.com")}`,
        ],
        ["port", port === undefined ? undefined : portProblem(port)],
        ["user", userProblem(user)],
        ["hostKey", hostKeyProblem(hostKey, "the machine")],
    ];
    return problems.flatMap(([field, problem]) =>
        problem === undefined ? [] : [`hosts: ${name}: ${field ?? ""}: ${problem}`],
    );
}

function addressProblem(config: ClusterConfig, address: string): string | undefined {
    if (!IPv4.isValidFourPartDecimal(address) || IPv4.parse(address).range() === "loopback") {
        return `"${address}" is not an IPv4 address that the other machines reach; for example 10.0.0.11`;
    }
    const [inside] = subnetsAround(config, address);
    return inside === undefined
        ? undefined
        : `${address} lies in ${inside} ${config[inside]}; choose subnets that are apart`;
}

/** Two entries of one machine, or machines that were cloned with their keys. */
function twins({ hosts: given }: ClusterConfig): string[] {
    return Object.entries(given).flatMap(([name, machine], index, all) =>
        all
            .slice(0, index)
            .flatMap(([other, its]) => [
                ...(its.address === machine.address ? [`hosts: ${name} has the address of ${other}`] : []),
                ...(its.hostKey === machine.hostKey
                    ? [
                          `hosts: ${name} has the host key of ${other}; ` +
                              "give machines of a cloned image keys of their own, with ssh-keygen -A",
                      ]
                    : []),
            ]),
    );
}
