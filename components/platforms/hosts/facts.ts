import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type Effect, effectOn } from "../../../config/effects";
import { endpointParts } from "../../../config/rules/addresses";
import { differs, type PlatformChanges, type PlatformFacts } from "../platformDefinition";
import { type MachineIdentities, machineIdentities } from "./identity";
import { dualStackHosts, endpointMachine } from "./rules";
import type { HostSettings } from "./settings";

/** Settings of the `hosts` platform, saved as a stack output so that the next `pulumi up` can detect changes. */
export interface HostsFacts extends PlatformFacts, MachineIdentities {
    /** The DNS name or IP address at which users reach the load balancer, or a control plane that is the endpoint. */
    readonly loadBalancerHost?: string;
    /** The SSH logins of the control planes and etcd members. Set only if the cluster has no admin machine. */
    readonly peerLogins?: Readonly<Record<string, string>>;
    /** The virtual IP, if there is one. */
    readonly virtualAddress?: string;
    /** The IPv6 address of each node in a dual-stack cluster. */
    readonly ipv6Addresses?: Readonly<Record<string, string>>;
}

export function hostsFacts(config: ClusterConfig): HostsFacts {
    const { controlPlaneEndpoint: endpoint, virtualAddress } = config;
    const balancer = config.hosts[loadBalancer];
    const served =
        balancer ?? ((endpoint ?? virtualAddress) === undefined ? config.hosts[endpointMachine(config)] : undefined);
    const own = served === undefined ? undefined : (virtualAddress ?? served.host ?? served.address);
    const front = balancer ?? config.hosts[admin];
    const ipv6 = dualStackHosts(config).map(([name, host]) => [name, host.ipv6Address ?? ""] as const);
    return {
        // If the cluster has a load balancer, save the host at which users reach it. `controlPlaneEndpoint` takes
        // precedence over the load balancer's own address.
        ...(own === undefined ? {} : { loadBalancerHost: endpoint === undefined ? own : endpointParts(endpoint).host }),
        ...(virtualAddress === undefined ? {} : { virtualAddress }),
        ...(front === undefined ? { peerLogins: peerLogins(config) } : { adminLogin: loginText(config, front) }),
        ...(ipv6.length === 0 ? {} : { ipv6Addresses: Object.fromEntries(ipv6) }),
        ...machineIdentities(config),
    };
}

function peerLogins(config: ClusterConfig): Record<string, string> {
    const peers = Object.entries(config.hosts).filter(([name]) => /^(control-plane|etcd)-\d+$/.test(name));
    return Object.fromEntries(peers.map(([name, host]) => [name, loginText(config, host)]));
}

function loginText(
    { hostsJumpHost: jump }: ClusterConfig,
    { user, address, host = address, port = 22 }: HostSettings,
): string {
    const route = jump === undefined ? "" : ` through ${jump.user}@${jump.host}:${jump.port} ${jump.hostKey}`;
    return `${user}@${host}:${port}${route}`;
}

export function hostsChanges(before: HostsFacts, after: HostsFacts): PlatformChanges {
    return {
        operatorKeys: differs("loadBalancerHost", before, after)
            ? [after.peerLogins ? "hosts" : "hosts load-balancer"]
            : [],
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
