import { IPv4 } from "ipaddr.js";
import { ipv4Part, overlap, parseSubnet } from "../../base/subnet";
import type { ClusterConfig } from "../clusterConfig";
import type { Json } from "../values/readers";
import type { PlatformTraits } from "../platformTraits";
import { nodeMask, nodeMaskFlag } from "./nodeMask";
import { autoscalingPools, poolsOf } from "../pools";

/** The default CIDRs, which error messages show as examples. */
export const subnetExamples = {
    podSubnet: "10.244.0.0/16",
    serviceSubnet: "10.96.0.0/12",
} as const;

export type SubnetKey = keyof typeof subnetExamples;

export const subnetKeys = ["podSubnet", "serviceSubnet"] as const;

/** Checks that the pod and Service subnets are valid CIDRs of a usable size and do not overlap. */
export function subnetRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    const malformed = subnetKeys.flatMap((key) => {
        const problem = ipv4Problem(config, key);
        return problem === undefined ? [] : [{ key, problem }];
    });
    const usable = subnetKeys.filter((key) => malformed.every((each) => each.key !== key));
    return [
        ...malformed.map(({ key, problem }) => `${key}: ${problem}`),
        ...usable.flatMap((key) =>
            sizeRules[key](config, platform).map((problem) => `${key}: ${ipv4Part(config[key])} ${problem}`),
        ),
        ...(usable.length === 2 &&
        overlap(parseSubnet(ipv4Part(config.podSubnet)), parseSubnet(ipv4Part(config.serviceSubnet)))
            ? [
                  `podSubnet: ${config.podSubnet} overlaps serviceSubnet ${config.serviceSubnet}; choose subnets that do not overlap`,
              ]
            : []),
        ...endpointInSubnetProblems(config),
        ...podRules(config),
    ];
}

function ipv4Problem(config: ClusterConfig, key: SubnetKey): string | undefined {
    const first = ipv4Part(config[key]);
    return first.includes(":")
        ? `"${config[key]}" makes IPv6 the primary family, but nodes reach the API over IPv4; put an IPv4 CIDR first, for example ${subnetExamples[key]},${first}`
        : cidrProblem(first, subnetExamples[key]);
}

/** Validates an IPv4 CIDR. Returns the error message, or undefined if valid. */
export function cidrProblem(cidr: string, example: string): string | undefined {
    if (cidr.includes(",") || cidr.includes(":")) {
        return `"${cidr}" is not a single IPv4 CIDR; use a value such as ${example}`;
    }
    if (!IPv4.isValidCIDRFourPartDecimal(cidr)) {
        return `"${cidr}" is not an IPv4 CIDR; for example ${example}`;
    }
    const [address, prefix] = IPv4.parseCIDR(cidr);
    const network = `${IPv4.networkAddressFromCIDR(cidr).toString()}/${String(prefix)}`;
    if (network !== cidr) {
        return `"${cidr}" has host bits set; write ${network}`;
    }
    const range = address.range();
    return ["loopback", "linkLocal", "multicast", "unspecified"].includes(range)
        ? `"${cidr}" is a reserved range (${range}); use a private network, for example ${example}`
        : undefined;
}

const sizeRules: Readonly<Record<SubnetKey, (config: ClusterConfig, platform: PlatformTraits) => string[]>> = {
    podSubnet: (config, platform) => {
        const { prefix } = parseSubnet(ipv4Part(config.podSubnet));
        const { nodes, surging } = peakNodeCount(config, platform);
        const mask = nodeMask(config);
        if (mask - prefix > 16) {
            return [`is too large for a /${mask} per node; use a /${mask - 16} or a smaller subnet`];
        }
        const room = mask < prefix ? 0 : 2 ** (mask - prefix);
        const wanted = mask - Math.ceil(Math.log2(Math.max(nodes, 1)));
        return room < nodes
            ? [
                  `has room for ${room} nodes with a /${mask} each, but the cluster needs ${nodes}` +
                      `${surging === 0 ? "" : `, including ${surging} spare for node replacements`}; ` +
                      `use a /${wanted} or a larger subnet`,
              ]
            : [];
    },
    serviceSubnet: (config) => {
        const { prefix } = parseSubnet(ipv4Part(config.serviceSubnet));
        if (prefix < 12) {
            return ["is too large; use a /12 or a smaller subnet"];
        }
        return prefix > 28 ? ["is too small; use a /28 or a larger subnet"] : [];
    },
};

/** The peak number of nodes, and how many of those are temporary surge nodes during replacements. */
export function peakNodeCount(config: ClusterConfig, { surges }: PlatformTraits): { nodes: number; surging: number } {
    const autoscaling = autoscalingPools(config);
    const renewed = autoscaling.map(({ max, maxUnavailable }) => Math.min(max, maxUnavailable));
    const surging = surges ? config.replace.length + Math.max(0, ...renewed) : 0;
    const named = poolsOf(config).reduce((sum, { nodes }) => sum + nodes.length, 0);
    return { nodes: autoscaling.reduce((sum, { max }) => sum + max, named + surging), surging };
}

/**
 * `networkPolicies: enforced` cannot be combined with `cni: none`, because the NetworkPolicy controller is installed as
 * part of the pod network.
 */
export function policyRules({ cni, networkPolicies }: ClusterConfig): string[] {
    return cni === "none" && networkPolicies === "enforced"
        ? [
              'networkPolicies: "enforced" cannot be combined with "cni: none", ' +
                  'which leaves NetworkPolicies to your own pod network; set "networkPolicies: none"',
          ]
        : [];
}

function podRules(config: ClusterConfig): string[] {
    return [
        ...podLimitProblems("kubelet: maxPods", config.kubelet["maxPods"], config),
        ...Object.entries(config.workerPools).flatMap(([pool, { kubelet }]) =>
            podLimitProblems(`workerPools: ${pool}: kubelet: maxPods`, kubelet["maxPods"], config),
        ),
    ];
}

/**
 * Checks that `maxPods` fits into a node's pod CIDR. Skipped with `cni: none`, because the user's CNI may allocate
 * addresses differently.
 */
export function podLimitProblems(path: string, maxPods: Json | undefined, config: ClusterConfig): string[] {
    if (typeof maxPods !== "number" || config.cni === "none") {
        return [];
    }
    const mask = nodeMask(config);
    // The highest allowed `maxPods`. For a /24, that is 255: 256 addresses, minus 3 reserved ones, plus 2 pods that use
    // the host network (kube-proxy and flannel).
    const limit = 2 ** (32 - mask) - 1;
    return maxPods > limit
        ? [
              `${path}: ${maxPods} exceeds the IP capacity of each node's /${mask} pod CIDR; ` +
                  `use up to ${limit}, or a lower ${nodeMaskFlag(config)} in controllerManagerExtraArgs (existing nodes keep their current pod CIDR)`,
          ]
        : [];
}

function endpointInSubnetProblems(config: ClusterConfig): string[] {
    const host = config.controlPlaneEndpoint?.replace(/:\d+$/, "") ?? "";
    if (!IPv4.isValidFourPartDecimal(host)) {
        return [];
    }
    return subnetsContaining(config, host).map(
        (key) => `controlPlaneEndpoint: ${host} lies in ${key} ${config[key]}; use an address outside that subnet`,
    );
}

/** The subnets (`podSubnet`, `serviceSubnet`) that contain the given IPv4 address. Invalid subnets are skipped. */
export function subnetsContaining(config: ClusterConfig, address: string): SubnetKey[] {
    return overlapping(config, `${address}/32`);
}

/** The subnets (`podSubnet`, `serviceSubnet`) that overlap the given CIDR. Invalid subnets are skipped. */
export function overlapping(config: ClusterConfig, cidr: string): SubnetKey[] {
    return subnetKeys
        .filter((key) => ipv4Problem(config, key) === undefined)
        .filter((key) => overlap(parseSubnet(ipv4Part(config[key])), parseSubnet(cidr)));
}
