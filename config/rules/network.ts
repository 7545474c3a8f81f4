import { IPv4 } from "ipaddr.js";
import { overlap, parseSubnet } from "../../base/subnet";
import type { ClusterConfig } from "../clusterConfig";
import type { Json } from "../values/readers";
import type { PlatformTraits } from "../platformTraits";
import { nodeMask, nodeMaskFlag } from "./nodeMask";
import { autoscalingPools, poolsOf } from "../pools";

/** An example of each subnet, which is also its default. */
export const subnetExamples = {
    podSubnet: "10.244.0.0/16",
    serviceSubnet: "10.96.0.0/12",
} as const;

type SubnetKey = keyof typeof subnetExamples;

const subnetKeys = ["podSubnet", "serviceSubnet"] as const;

/** Subnets: well-formed, of a size that Kubernetes and the nodes can use, and apart from each other. */
export function subnetRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    const malformed = subnetKeys.flatMap((key) => {
        const problem = cidrProblem(config[key], subnetExamples[key]);
        return problem === undefined ? [] : [{ key, problem }];
    });
    const usable = subnetKeys.filter((key) => malformed.every((each) => each.key !== key));
    return [
        ...malformed.map(({ key, problem }) => `${key}: ${problem}`),
        ...usable.flatMap((key) =>
            sizeRules[key](config, platform).map((problem) => `${key}: ${config[key]} ${problem}`),
        ),
        ...(usable.length === 2 && overlap(parseSubnet(config.podSubnet), parseSubnet(config.serviceSubnet))
            ? [
                  `podSubnet: ${config.podSubnet} overlaps serviceSubnet ${config.serviceSubnet}; choose subnets that are apart`,
              ]
            : []),
        ...endpointInside(config),
        ...podRules(config),
    ];
}

/** What is wrong with a text as IPv4 subnet; nothing when it is fine. */
export function cidrProblem(cidr: string, example: string): string | undefined {
    if (cidr.includes(",") || cidr.includes(":")) {
        return `"${cidr}" asks for IPv6 or dual-stack, which is not built yet; use one IPv4 CIDR, for example ${example}`;
    }
    if (!IPv4.isValidCIDRFourPartDecimal(cidr)) {
        return `"${cidr}" is not an IPv4 CIDR; for example ${example}`;
    }
    const [address, prefix] = IPv4.parseCIDR(cidr);
    const network = `${IPv4.networkAddressFromCIDR(cidr).toString()}/${String(prefix)}`;
    if (network !== cidr) {
        return `"${cidr}" is not the first address of its network; write ${network}`;
    }
    const range = address.range();
    return ["loopback", "linkLocal", "multicast", "unspecified"].includes(range)
        ? `"${cidr}" is set aside for other uses (${range}); use a private network, for example ${example}`
        : undefined;
}

const sizeRules: Readonly<Record<SubnetKey, (config: ClusterConfig, platform: PlatformTraits) => string[]>> = {
    podSubnet: (config, platform) => {
        const { prefix } = parseSubnet(config.podSubnet);
        const { nodes, surging } = nodesAtMost(config, platform);
        const mask = nodeMask(config);
        if (mask - prefix > 16) {
            return [`is too large; Kubernetes gives every node a /${mask} and takes at most a /${mask - 16}`];
        }
        const room = mask < prefix ? 0 : 2 ** (mask - prefix);
        const wanted = mask - Math.ceil(Math.log2(Math.max(nodes, 1)));
        return room < nodes
            ? [
                  `has room for ${room} nodes of a /${mask} each, not for ${nodes}` +
                      `${surging === 0 ? "" : `, ${surging} of them while nodes are replaced`}; use a /${wanted} or larger`,
              ]
            : [];
    },
    serviceSubnet: (config) => {
        const { prefix } = parseSubnet(config.serviceSubnet);
        if (prefix < 12) {
            return ["is too large; Kubernetes takes at most a /12"];
        }
        return prefix > 28 ? ["is too small; use a /28 or larger"] : [];
    },
};

/** How many nodes there may be at a time, and how many of them because others come before a pool's own go. */
function nodesAtMost(config: ClusterConfig, { surges }: PlatformTraits): { nodes: number; surging: number } {
    const autoscaling = autoscalingPools(config);
    const renewed = autoscaling.map(({ max, maxUnavailable }) => Math.min(max, maxUnavailable));
    const surging = surges ? config.replace.length + Math.max(0, ...renewed) : 0;
    const named = poolsOf(config).reduce((sum, { nodes }) => sum + nodes.length, 0);
    return { nodes: autoscaling.reduce((sum, { max }) => sum + max, named + surging), surging };
}

/** What enforces policies is a part of the pod network that the program installs. */
export function policyRules({ cni, networkPolicies }: ClusterConfig): string[] {
    return cni === "none" && networkPolicies === "enforced"
        ? [
              "networkPolicies: enforced goes with cni: flannel or cilium; with cni: none, your own pod network enforces them; use none",
          ]
        : [];
}

/** Pods of a node: flannel gives each an address of the node's part of podSubnet; another CNI may have its own. */
function podRules(config: ClusterConfig): string[] {
    const mask = nodeMask(config);
    // Those of the network, the bridge and the broadcast are no pod's; kube-proxy and flannel need none.
    const limit = 2 ** (32 - mask) - 1;
    const kubelets: [string, Readonly<Record<string, Json>>][] = [
        ["kubelet", config.kubelet],
        ...Object.entries(config.workerPools).map(([pool, { kubelet }]): [string, typeof kubelet] => [
            `workerPools: ${pool}: kubelet`,
            kubelet,
        ]),
    ];
    return config.cni === "none"
        ? []
        : kubelets.flatMap(([key, { maxPods }]) =>
              typeof maxPods === "number" && maxPods > limit
                  ? [
                        `${key}: maxPods: ${maxPods} is more than a node's /${mask} of podSubnet has addresses for; ` +
                            `use up to ${limit}, or a lower ${nodeMaskFlag(config)} in controllerManagerExtraArgs, which counts for nodes that join then`,
                    ]
                  : [],
          );
}

function endpointInside(config: ClusterConfig): string[] {
    const host = config.controlPlaneEndpoint?.replace(/:\d+$/, "") ?? "";
    if (!IPv4.isValidFourPartDecimal(host)) {
        return [];
    }
    return subnetsAround(config, host).map(
        (key) => `controlPlaneEndpoint: ${host} lies in ${key} ${config[key]}; use an address outside of it`,
    );
}

/** Those subnets of the cluster's own, of the well-formed ones, that an IPv4 address is in. */
export function subnetsAround(config: ClusterConfig, address: string): SubnetKey[] {
    return overlapping(config, `${address}/32`);
}

/** Those of the same that another subnet has addresses of. */
export function overlapping(config: ClusterConfig, cidr: string): SubnetKey[] {
    return subnetKeys
        .filter((key) => cidrProblem(config[key], subnetExamples[key]) === undefined)
        .filter((key) => overlap(parseSubnet(config[key]), parseSubnet(cidr)));
}
