import { IPv6 } from "ipaddr.js";
import { ipv4Part, ipv6Part } from "../../base/subnet";
import type { ClusterConfig } from "../clusterConfig";
import type { PlatformTraits } from "../platformTraits";
import { peakNodeCount, type SubnetKey, subnetKeys } from "./network";
import { ipv6NodeMask } from "./nodeMask";

const examples = { podSubnet: "fd00:10:244::/56", serviceSubnet: "fd00:10:96::/112" };
const unusableRanges = ["loopback", "linkLocal", "multicast", "unspecified", "ipv4Mapped"];

/** Validates the IPv6 parts of the pod and Service subnets. */
export function dualStackRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    // Skip these checks if a subnet lists an IPv6 CIDR first; `subnetRules` reports that error.
    if (subnetKeys.some((key) => ipv4Part(config[key]).includes(":"))) {
        return [];
    }
    const dual = subnetKeys.find((key) => ipv6Part(config[key]) !== undefined);
    if (dual === undefined) {
        return [];
    }
    if (config.platform === "aws") {
        return [
            `${dual}: "${config[dual]}" is dual stack, but the subnets and instances of platform aws have no IPv6 addresses; use one IPv4 CIDR`,
        ];
    }
    const problems = subnetKeys.flatMap((key) => {
        const problem = subnetProblem(config, key, platform);
        return problem === undefined ? [] : [`${key}: ${problem}`];
    });
    return problems.length > 0 ? problems : pairProblems(config, dual, platform);
}

/** The subnets (`podSubnet`, `serviceSubnet`) that overlap the given IPv6 CIDR. Invalid subnets are skipped. */
export function overlappingIpv6(config: ClusterConfig, cidr: string): SubnetKey[] {
    const [address, prefix] = IPv6.parseCIDR(cidr);
    return subnetKeys.filter((key) => {
        const part = ipv6Part(config[key]) ?? "";
        const other = IPv6.isValidCIDR(part) ? IPv6.parseCIDR(part) : undefined;
        return other !== undefined && address.match(other[0], Math.min(prefix, other[1]));
    });
}

/** Validates the IPv6 address of a node. */
export function ipv6AddressProblem(config: ClusterConfig, address: string | undefined): string | undefined {
    if (address === undefined) {
        return "is required for a node of a dual-stack cluster; for example fd00::11";
    }
    if (!IPv6.isValid(address) || address.includes("%") || unusableRanges.includes(IPv6.parse(address).range())) {
        return `"${address}" is not a global or unique local IPv6 address; use one like fd00::11, with no prefix length`;
    }
    const [key] = overlappingIpv6(config, `${address}/128`);
    return key && `${address} lies in ${key} ${config[key]}; choose subnets that do not overlap`;
}

function subnetProblem(config: ClusterConfig, key: SubnetKey, platform: PlatformTraits): string | undefined {
    const cidr = ipv6Part(config[key]);
    if (cidr === undefined) {
        return undefined;
    }
    if (!IPv6.isValidCIDR(cidr) || cidr.includes("%")) {
        return (
            `the part after the comma, "${cidr}", is not a single IPv6 CIDR; ` +
            `write a value like ${ipv4Part(config[key])},${examples[key]}`
        );
    }
    const [address, prefix] = IPv6.parseCIDR(cidr);
    if (unusableRanges.includes(address.range())) {
        return `"${cidr}" is a reserved range (${address.range()}); use a range like ${examples[key]}`;
    }
    const network = `${IPv6.networkAddressFromCIDR(cidr).toRFC5952String()}/${prefix}`;
    if (network !== `${address.toRFC5952String()}/${prefix}`) {
        return `"${cidr}" has host bits set; write ${network}`;
    }
    if (key === "serviceSubnet") {
        return prefix < 108 || prefix > 124 ? `${cidr} is a /${prefix}; use a /108 to a /124` : undefined;
    }
    const mask = ipv6NodeMask(config);
    const { nodes } = peakNodeCount(config, platform);
    const [shortest, longest] = [mask - 16, mask - Math.ceil(Math.log2(Math.max(nodes, 1)))];
    return prefix < shortest || prefix > longest
        ? `${cidr} is a /${prefix}; for ${nodes} nodes with a /${mask} each, use a /${shortest} to a /${longest}, ` +
              "or set node-cidr-mask-size-ipv6 in controllerManagerExtraArgs"
        : undefined;
}

function pairProblems(config: ClusterConfig, dual: SubnetKey, platform: PlatformTraits): string[] {
    const single = subnetKeys.find((key) => ipv6Part(config[key]) === undefined);
    if (single !== undefined) {
        return [
            `${single}: ${config[single]} has no IPv6 CIDR, but ${dual} is dual stack; add one, for example ${config[single]},${examples[single]}`,
        ];
    }
    const pods = ipv6Part(config.podSubnet) ?? "";
    // In kubeadm's dual-stack guide, the Services lie within the pod subnet. That works if enough node CIDRs remain,
    // because the controller manager skips those that contain Services.
    const nodeCidrs = (key: SubnetKey): number =>
        Math.ceil(2 ** (ipv6NodeMask(config) - IPv6.parseCIDR(ipv6Part(config[key]) ?? "")[1]));
    return ipv6SubnetsOverlap(config) &&
        nodeCidrs("podSubnet") - nodeCidrs("serviceSubnet") < peakNodeCount(config, platform).nodes
        ? [`podSubnet: ${pods} overlaps serviceSubnet ${config.serviceSubnet}; choose subnets that do not overlap`]
        : [];
}

/** Whether the valid IPv6 parts of the pod and Service subnets overlap. */
export function ipv6SubnetsOverlap(config: ClusterConfig): boolean {
    const pods = ipv6Part(config.podSubnet);
    return pods !== undefined && overlappingIpv6(config, pods).includes("serviceSubnet");
}
