import { IPv4 } from "ipaddr.js";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { apiServerPort } from "../../../base/ports";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { endpointParts } from "../../../config/rules/addresses";
import { subnetsContaining } from "../../../config/rules/network";

/** Address ranges that cannot be used for a virtual IP. */
const unusable = ["loopback", "linkLocal", "multicast", "broadcast", "unspecified"];

/** Validates `virtualAddress`: the IP must be unused, allow failover, and match `controlPlaneEndpoint`. */
export function virtualAddressRules(config: ClusterConfig): string[] {
    const { virtualAddress, hosts } = config;
    if (virtualAddress === undefined) {
        return secondLoadBalancer in hosts
            ? [
                  `hosts: ${secondLoadBalancer} needs a virtual IP to share with ${loadBalancer}; ` +
                      `set virtualAddress to an unused address, or remove ${secondLoadBalancer}`,
              ]
            : [];
    }
    const problem = addressProblem(config, virtualAddress);
    return [
        ...(problem === undefined ? [] : [`virtualAddress: ${problem}`]),
        ...pairRules(hosts),
        ...endpointRules(config, virtualAddress),
    ];
}

function addressProblem(config: ClusterConfig, address: string): string | undefined {
    if (!IPv4.isValidFourPartDecimal(address) || unusable.includes(IPv4.parse(address).range())) {
        return `"${address}" is not an IPv4 address that machines can use; choose an unused address in their network, for example 10.0.0.10`;
    }
    const [owner] = Object.entries(config.hosts).find(([, machine]) => machine.address === address) ?? [];
    if (owner !== undefined) {
        return `${address} is already assigned to ${owner} in "hosts"; choose an unused address, or give ${owner} a different one`;
    }
    const [inside] = subnetsContaining(config, address);
    return inside === undefined
        ? undefined
        : `${address} lies in ${inside} ${config[inside]}; choose an unused address in the machines' network`;
}

function pairRules(hosts: ClusterConfig["hosts"]): string[] {
    const [first, second] = [loadBalancer in hosts, secondLoadBalancer in hosts];
    if (first === second) {
        return [];
    }
    return first
        ? [
              `virtualAddress: failover is not possible with only one ${loadBalancer}; add ${secondLoadBalancer} to the "hosts" key, ` +
                  `or rename ${loadBalancer} to ${admin}, ` +
                  "so that the control planes share the virtual IP instead",
          ]
        : [
              `hosts: ${secondLoadBalancer} requires a first load balancer; add ${loadBalancer}, or remove ${secondLoadBalancer}`,
          ];
}

function endpointRules({ controlPlaneEndpoint }: ClusterConfig, virtualAddress: string): string[] {
    const { host, port } = endpointParts(controlPlaneEndpoint ?? "");
    if (host === "") {
        return [];
    }
    return [
        ...(port === apiServerPort
            ? []
            : [`controlPlaneEndpoint: the virtual IP does not serve the API on port ${port}; use ${apiServerPort}`]),
        ...(host === virtualAddress || !IPv4.isValidFourPartDecimal(host)
            ? []
            : [
                  `controlPlaneEndpoint: ${host} does not match virtualAddress ${virtualAddress}; ` +
                      "remove controlPlaneEndpoint, or use a DNS name that resolves to the virtual IP",
              ]),
    ];
}
