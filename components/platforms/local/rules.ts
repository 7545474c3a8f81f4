import { IPv4 } from "ipaddr.js";
import { overlappingIpv6 } from "../../../config/rules/dualStack";
import { loadBalancer } from "../../../base/machinesInFront";
import { apiServerPort } from "../../../base/ports";
import { addressAt, parseSubnet } from "../../../base/subnet";
import { imageRepositories } from "../../../base/overrides";
import { addonImages } from "../../../config/addons";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { poolsOf } from "../../../config/pools";
import { endpointParts, endpointRules, portRules } from "../../../config/rules/addresses";
import { cidrProblem, overlapping, subnetsContaining } from "../../../config/rules/network";
import { addressPoolRules } from "../../../config/rules/serving";
import { boundsOf } from "../../../config/values/addressRanges";
import { localAddress, localIpv6Subnet, localPoolLimit, localWorkerLimit, reservedAddresses } from "./addresses";

const subnetExample = "172.30.0.0/24";

/** Validates the configuration for the `local` platform. */
export function localRules(config: ClusterConfig): string[] {
    const problem = cidrProblem(config.localSubnet, subnetExample);
    const ofSubnet =
        problem === undefined
            ? [...sizeRules(config), ...overlapRules(config), ...balancerRules(config), ...serviceAddressRules(config)]
            : [`localSubnet: ${problem}`];
    return [
        ...ofSubnet,
        ...pairRules(config),
        ...sshPortRules(config),
        ...webPortRules(config),
        ...cniRules(config),
        ...digestRules(config),
    ];
}

function cniRules({ cni }: ClusterConfig): string[] {
    return cni === "cilium"
        ? ['cni: cilium is not supported on the "local" platform; use flannel, or the "hosts" or "aws" platform']
        : [];
}

/** An image with a digest cannot be preloaded, so the nodes must be able to pull it. */
function digestRules(config: ClusterConfig): string[] {
    if (config.localInternet !== false || Object.keys(config.registryMirrors).length > 0) {
        return [];
    }
    const overridden = Object.entries(imageRepositories).map(
        ([name, image]) => `${image}:${config.software?.[name] ?? ""}`,
    );
    const image = [...addonImages(config), ...overridden].find((each) => each.includes("@"));
    return image === undefined
        ? []
        : [
              `localInternet: this cluster cannot pull images, and ${image} cannot be preloaded with its digest; remove the digest`,
          ];
}

function pairRules({ localLoadBalancers: count, localSshPort }: ClusterConfig): string[] {
    if (count !== 1 && count !== 2) {
        return [`localLoadBalancers: ${count} is not supported; use 1 or 2`];
    }
    return count === 2 && localSshPort !== undefined
        ? [
              `localLoadBalancers: 2 cannot be combined with localSshPort, which sends all SSH through one load balancer; set localLoadBalancers to 1`,
          ]
        : [];
}

function sshPortRules({ localSshPort: port, localApiPort }: ClusterConfig): string[] {
    if (port === localApiPort) {
        return [`localSshPort: ${port} is already used as localApiPort; choose another port`];
    }
    return port === undefined ? [] : portRules("localSshPort", port);
}

function webPortRules(config: ClusterConfig): string[] {
    const ports = ["localApiPort", "localSshPort", "localHttpPort", "localHttpsPort"] as const;
    return (config.ingress === "traefik" ? (["localHttpPort", "localHttpsPort"] as const) : []).flatMap((key) => {
        const first = ports.find((each) => config[each] === config[key]) ?? key;
        return first === key
            ? portRules(key, config[key])
            : [`${key}: ${config[key]} is already used as ${first}; choose another port`];
    });
}

/**
 * Checks that the IP ranges for LoadBalancer Services lie within `localSubnet`, and do not overlap the addresses of
 * machines or gateways.
 */
function serviceAddressRules(config: ClusterConfig): string[] {
    const { localSubnet, loadBalancerAddresses = [] } = config;
    if (loadBalancerAddresses.length === 0) {
        return [];
    }
    const [first, last] = boundsOf(localSubnet);
    const at = (offset: number): string => addressAt(parseSubnet(localSubnet), offset);
    const machines = `${at(0)}-${localAddress(localSubnet, `worker-${Math.max(config.workerNodes, 1)}`)}`;
    const gateways = `${at(last - first - reservedAddresses + 1)}-${at(last - first)}`;
    const outside = loadBalancerAddresses.filter((range) => boundsOf(range).some((end) => end < first || end > last));
    return outside.length === 0
        ? addressPoolRules(config, { "the IP range for machines": machines, "the IP range for gateways": gateways })
        : outside.map(
              (range) =>
                  `loadBalancerAddresses: ${range} is not within localSubnet ${localSubnet}; use a range such as ${at(200)}-${at(220)}`,
          );
}

function sizeRules(config: ClusterConfig): string[] {
    const { localSubnet, workerNodes, workerPools } = config;
    const { prefix } = parseSubnet(localSubnet);
    if (prefix < 16 || prefix > 24) {
        return [`localSubnet: ${localSubnet} is a /${prefix}; use a /16 to a /24`];
    }
    const limit = localWorkerLimit(localSubnet);
    const inPools = poolsOf(config).flatMap(({ name, nodes }) => (name in workerPools ? nodes : []));
    return [
        ...(workerNodes > limit
            ? [
                  `localSubnet: ${localSubnet} has addresses for ${limit} workers, but the cluster has ${workerNodes}; ` +
                      "use a subnet with more addresses (/16 is the largest allowed)",
              ]
            : []),
        ...(inPools.length > localPoolLimit
            ? [
                  `localSubnet: ${localSubnet} has addresses for ${localPoolLimit} nodes in workerPools, ` +
                      `but the cluster has ${inPools.length}; move some to workerNodes, which has a separate address range`,
              ]
            : []),
    ];
}

function overlapRules(config: ClusterConfig): string[] {
    const { localSubnet } = config;
    const ipv6 = localIpv6Subnet(localSubnet);
    return [
        ...overlapping(config, localSubnet).map((key) => `${key}: ${config[key]} overlaps localSubnet ${localSubnet}`),
        ...overlappingIpv6(config, ipv6).map((key) => `${key}: ${config[key]} overlaps the machines' network ${ipv6}`),
    ].map((problem) => `${problem}; choose subnets that do not overlap`);
}

/**
 * Validates `controlPlaneEndpoint`, if set. The port must be 6443, and the host must be a DNS name or the load
 * balancer's IP address.
 */
function balancerRules(config: ClusterConfig): string[] {
    const { controlPlaneEndpoint: endpoint, localSubnet } = config;
    if (endpoint === undefined || endpointRules(config).length > 0) {
        return [];
    }
    const { host, port } = endpointParts(endpoint);
    const balancer = localAddress(localSubnet, loadBalancer);
    if (port !== apiServerPort) {
        return [`controlPlaneEndpoint: the load balancer does not listen on port ${port}; use ${apiServerPort}`];
    }
    const isOther = IPv4.isValidFourPartDecimal(host) && host !== balancer;
    return isOther && subnetsContaining(config, host).length === 0
        ? [
              `controlPlaneEndpoint: ${host} differs from the load balancer's address, ${balancer}; use that address, or remove the key`,
          ]
        : [];
}
