import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type Effect, effectOn } from "../../../config/effects";
import { endpointParts } from "../../../config/rules/addresses";
import { differs, type PlatformChanges, type PlatformFacts } from "../platformDefinition";
import { type MachineIdentities, machineIdentities } from "./identity";
import { dualStackHosts } from "./rules";

/** Settings of the `hosts` platform, saved as a stack output so that the next `pulumi up` can detect changes. */
export interface HostsFacts extends PlatformFacts, MachineIdentities {
    /** The DNS name or IP address at which users reach the load balancer, if the cluster has one. */
    readonly loadBalancerHost?: string;
    /** The virtual IP, if there is one. */
    readonly virtualAddress?: string;
    /** The IPv6 address of each node in a dual-stack cluster. */
    readonly ipv6Addresses?: Readonly<Record<string, string>>;
}

export function hostsFacts(config: ClusterConfig): HostsFacts {
    const { controlPlaneEndpoint: endpoint, virtualAddress } = config;
    const balancer = config.hosts[loadBalancer];
    const own = balancer === undefined ? undefined : (virtualAddress ?? balancer.host ?? balancer.address);
    const front = balancer ?? config.hosts[admin];
    const ipv6 = dualStackHosts(config).map(([name, host]) => [name, host.ipv6Address ?? ""] as const);
    return {
        // If the cluster has a load balancer, save the host at which users reach it. `controlPlaneEndpoint` takes
        // precedence over the load balancer's own address.
        ...(own === undefined ? {} : { loadBalancerHost: endpoint === undefined ? own : endpointParts(endpoint).host }),
        ...(virtualAddress === undefined ? {} : { virtualAddress }),
        ...(front === undefined
            ? {}
            : { adminLogin: `${front.user}@${front.host ?? front.address}:${front.port ?? 22}` }),
        ...(ipv6.length === 0 ? {} : { ipv6Addresses: Object.fromEntries(ipv6) }),
        ...machineIdentities(config),
    };
}

export function hostsChanges(before: HostsFacts, after: HostsFacts): PlatformChanges {
    return {
        operatorKeys: differs("loadBalancerHost", before, after) ? ["hosts load-balancer"] : [],
        ...(before.virtualAddress === after.virtualAddress ? {} : addressChanges(before, after)),
    };
}

function addressChanges(before: HostsFacts, after: HostsFacts): PlatformChanges {
    const effects: Effect[] = [
        ...(before.virtualAddress === undefined
            ? []
            : effectOn(holders(before), `the virtual IP ${before.virtualAddress} is removed`, "virtualAddress")),
        ...(after.virtualAddress === undefined
            ? []
            : effectOn(
                  holders(after),
                  `keepalived is set up to share the virtual IP ${after.virtualAddress}`,
                  "virtualAddress",
              )),
    ];
    return after.virtualAddress === undefined ? { effects } : { effects, endpointAdvice };
}

const endpointAdvice =
    "if the current endpoint is a machine's IP, give that machine a new IP, " +
    "then set virtualAddress to the old IP; " +
    'if it is a DNS name, keep the name and point it at virtualAddress (docs/hosts.md, "An address that moves")';

/** The machines that can hold the virtual IP: the load balancers if there are two, otherwise the control planes. */
function holders({ machines = {} }: HostsFacts): string[] {
    const role = secondLoadBalancer in machines ? loadBalancer : "control-plane-";
    return Object.keys(machines).filter((name) => name.startsWith(role));
}
