import { systems } from "./images";
import { ingressSpec } from "./ingressPlan";
import { zoneLimit, zoneCapacity } from "./plan";
import { parseSubnet } from "../../../base/subnet";
import { awsBastionRules } from "./bastionRules";
import { vpcExample } from "./settings";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { didYouMean, repeated } from "../../../base/names";
import { cidrProblem, overlapping } from "../../../config/rules/network";
import { autoscalingPools, poolsOf } from "../../../config/pools";

const everybody = "0.0.0.0/0";
/** Minimum root volume size in GiB, for the operating system, container images and logs. */
const smallestDisk = 16;

/**
 * The enabled addons that set kubelet flags: all except ebs-csi. These addons cannot be added or removed later, because
 * a node needs the flags when it first joins.
 */
export function kubeletAddons({ awsAddons }: ClusterConfig): string[] {
    return awsAddons.filter((addon) => addon !== "ebs-csi").sort();
}

/** Whether the cluster needs public subnets: for a bastion that it creates, or for a public load balancer. */
export function needsPublicSubnets(config: ClusterConfig): boolean {
    return config.awsBastion === undefined || config.awsPublicEndpoint || ingressSpec(config)?.isPublic === true;
}

/** Validates the configuration for platform `aws`. */
export function awsRules(config: ClusterConfig): string[] {
    return [
        ...zoneRules(config),
        ...vpcRules(config),
        ...accessRules(config),
        ...ingressRules(config),
        ...awsBastionRules(config),
        ...machineRules(config),
        ...imageRules(config),
        ...tlsRules(config),
        ...repeatedIn("awsAddons", config.awsAddons),
    ];
}

/**
 * Rejects `tls-min-version: VersionTLS13` for the API server. According to AWS, load balancer targets "fail health
 * checks if they support only TLS 1.3".
 */
function tlsRules({ apiServerExtraArgs }: ClusterConfig): string[] {
    return [apiServerExtraArgs["tls-min-version"]].flat().includes("VersionTLS13")
        ? [
              "apiServerExtraArgs: tls-min-version: with VersionTLS13 the load balancer's health checks fail, because they use TLS 1.2; " +
                  "use VersionTLS12",
          ]
        : [];
}

function zoneRules({ awsZones: zones, controlPlaneNodes }: ClusterConfig): string[] {
    const example = "for example [eu-central-1a, eu-central-1b, eu-central-1c]";
    const malformed = zones.filter((zone) => !/^[a-z]{2}(-[a-z0-9]+)+[a-z]$/.test(zone));
    if (malformed.length > 0) {
        return malformed.map((zone) => `awsZones: "${zone}" is not a valid zone name; ${example}`);
    }
    if (new Set(zones).size < zones.length) {
        return [`awsZones: ${zones.join(", ")} contains a duplicate zone`];
    }
    if (zones.length > zoneLimit) {
        return [`awsZones: ${zones.length} zones are too many; use 2 or 3`];
    }
    return zones.length >= 2 || (zones.length === 1 && controlPlaneNodes === 1)
        ? []
        : [
              zones.length === 0
                  ? `awsZones: platform aws needs 2 or 3 availability zones; ${example}`
                  : `awsZones: with one zone, a zone outage stops all ${controlPlaneNodes} control planes; use 2 or 3 zones`,
          ];
}

function vpcRules(config: ClusterConfig): string[] {
    const { awsVpc: vpc, awsZones: zones } = config;
    if ("id" in vpc) {
        return [
            ...(/^vpc-[0-9a-f]+$/.test(vpc.id)
                ? []
                : [`awsVpc: id: "${vpc.id}" is not a VPC id (such as vpc-0a1b2c3d)`]),
            ...subnetListRules("privateSubnets", vpc.privateSubnets, zones),
            ...(needsPublicSubnets(config) || vpc.publicSubnets.length > 0
                ? subnetListRules("publicSubnets", vpc.publicSubnets, zones)
                : []),
        ];
    }
    const problem = cidrProblem(vpc.cidr, vpcExample);
    if (problem !== undefined) {
        return [`awsVpc: cidr: ${problem}`];
    }
    const { prefix } = parseSubnet(vpc.cidr);
    if (prefix < 16 || prefix > 24) {
        return [`awsVpc: cidr: ${vpc.cidr} is a /${prefix}; use a /16 to a /24`];
    }
    const named = poolsOf(config).reduce((sum, pool) => sum + pool.nodes.length, etcdNames(config).length);
    const count = autoscalingPools(config).reduce((sum, { max }) => sum + max, named);
    const inZone = Math.ceil(count / Math.max(zones.length, 1));
    const room = zoneCapacity(vpc.cidr);
    return [
        ...(inZone > room
            ? [
                  `awsVpc: cidr: ${vpc.cidr} has room for ${room} machines per zone, but the cluster needs ${inZone}; use a larger CIDR`,
              ]
            : []),
        ...overlaps(config, vpc.cidr),
    ];
}

/** The number of free addresses that AWS requires in a load balancer's subnet. */
const balancerAddresses = 8;

/**
 * Warns if the VPC could run out of addresses in the worst case: every autoscaling pool runs an instance refresh while
 * all machines of the largest fixed-size pool are being replaced.
 */
export function capacityWarnings(config: ClusterConfig): string[] {
    const { awsVpc: vpc, awsZones: zones } = config;
    if ("id" in vpc) {
        return [];
    }
    const named = poolsOf(config).map(({ nodes }) => nodes.length);
    const groups = autoscalingPools(config).map(({ max, maxUnavailable }) => max + Math.min(max, maxUnavailable));
    const counts = [etcdNames(config).length, ...named, Math.max(...named), ...groups];
    const forBalancers = balancerAddresses + (ingressSpec(config)?.isPublic === false ? 1 : 0);
    // Estimate the addresses needed in the fullest zone: each pool's size divided by the number of zones, rounded up.
    const needed = counts.reduce((sum, count) => sum + Math.ceil(count / zones.length), forBalancers);
    const room = zoneCapacity(vpc.cidr);
    return needed > room
        ? [
              `awsVpc: cidr: ${vpc.cidr} has ${room} addresses per zone, but replacing machines ` +
                  `may need ${needed} in one zone; use fewer machines or, if the cluster does not exist yet, a larger CIDR`,
          ]
        : [];
}

function overlaps(config: ClusterConfig, cidr: string): string[] {
    return overlapping(config, cidr).map(
        (key) => `awsVpc: cidr: ${cidr} overlaps ${key} ${config[key]}; choose subnets that do not overlap`,
    );
}

function subnetListRules(key: string, subnets: readonly string[], zones: readonly string[]): string[] {
    const malformed = subnets.filter((subnet) => !/^subnet-[0-9a-f]+$/.test(subnet));
    return [
        ...malformed.map((subnet) => `awsVpc: ${key}: "${subnet}" is not a subnet id (such as subnet-0a1b2c3d)`),
        ...(subnets.length === zones.length
            ? []
            : [
                  `awsVpc: ${key}: ${subnets.length} subnets are given for ${zones.length} zones; list one per zone, in the order of awsZones`,
              ]),
    ];
}

function accessRules(config: ClusterConfig): string[] {
    const { awsAllowedCidrs: cidrs, awsBastion, awsPublicEndpoint, controlPlaneEndpoint: endpoint } = config;
    const entryPoints = [
        ...(awsBastion === undefined ? ["the bastion"] : []),
        ...(awsPublicEndpoint ? ["the public endpoint"] : []),
    ];
    return [
        ...(cidrs.length === 0 && entryPoints.length > 0
            ? [
                  `awsAllowedCidrs: is empty, so nobody could reach ${entryPoints.join(" and ")}; list the CIDRs that you connect from, for example [203.0.113.7/32]`,
              ]
            : []),
        ...cidrListRules("awsAllowedCidrs", cidrs),
        ...(endpoint !== undefined && (/^[\d.]+:/.test(endpoint) || !endpoint.endsWith(":6443"))
            ? [
                  `controlPlaneEndpoint: "${endpoint}" cannot be used with a Network Load Balancer; ` +
                      "use a DNS name and port 6443, for example api.prod.example.com:6443",
              ]
            : []),
    ];
}

function ingressRules(config: ClusterConfig): string[] {
    const { awsIngressCidrs: cidrs = [], loadBalancerAddresses = [] } = config;
    return [
        ...(ingressSpec(config)?.isPublic === true && cidrs.length === 0
            ? [
                  `awsIngressCidrs: is empty, so nobody could reach the public ingress; list the CIDRs of your clients, or [${everybody}] for the whole internet`,
              ]
            : []),
        ...cidrListRules("awsIngressCidrs", cidrs),
        ...(loadBalancerAddresses.length > 0
            ? [
                  "loadBalancerAddresses: MetalLB announces addresses with ARP, which an AWS VPC ignores; remove the key, and use " +
                      "`ingress: traefik` for HTTP and HTTPS, or the AWS Load Balancer Controller (docs/aws-controllers.md)",
              ]
            : []),
    ];
}

function cidrListRules(key: string, cidrs: readonly string[]): string[] {
    const problems = cidrs
        .filter((cidr) => cidr !== everybody)
        .flatMap((cidr) => cidrProblem(cidr, "203.0.113.7/32") ?? []);
    return [...problems.map((problem) => `${key}: ${problem}`), ...repeatedIn(key, cidrs)];
}

function repeatedIn(key: string, values: readonly string[]): string[] {
    return repeated(values).map((value) => `${key}: ${value} is given more than once; give it once`);
}

function machineRules(config: ClusterConfig): string[] {
    const pools = [...poolsOf(config), ...autoscalingPools(config).map(({ name }) => ({ name, role: "worker" }))];
    const known = [...pools.map(({ name }) => name), "etcd", ...(config.awsBastion === undefined ? ["bastion"] : [])];
    return Object.entries(config.awsMachines).flatMap(([name, { type, disk, spot }]) => {
        if (!known.includes(name)) {
            const hint = didYouMean(name, known, `choose from ${known.join(", ")}`);
            return [`awsMachines: "${name}" is not a pool of this cluster; ${hint}`];
        }
        return [
            ...(type === undefined || /^[a-z][a-z0-9-]*\.[a-z0-9-]+$/.test(type)
                ? []
                : [`awsMachines: ${name}: type: "${type}" is not an instance type (such as m7g.large)`]),
            ...(disk === undefined || disk >= smallestDisk
                ? []
                : [`awsMachines: ${name}: disk: ${disk} GiB is too small; use ${smallestDisk} or more`]),
            ...(spot && pools.find((pool) => pool.name === name)?.role !== "worker"
                ? [
                      `awsMachines: ${name}: spot: only worker pools can use spot instances, because AWS may terminate such instances at any time`,
                  ]
                : []),
        ];
    });
}

function imageRules({ awsImage: image }: ClusterConfig): string[] {
    return systems.includes(image) || /^ami-[0-9a-f]+$/.test(image)
        ? []
        : [`awsImage: "${image}" is not known; use ${systems.join(", ")} or an AMI id, for example ami-0a1b2c3d`];
}
