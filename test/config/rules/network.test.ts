import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

const aws = { platform: "aws", awsZones: ["eu-central-1a", "eu-central-1b"], awsAllowedCidrs: ["203.0.113.7/32"] };

describe("the network", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a subnet has host bits",
            given: { podSubnet: "10.244.1.0/16" },
            expected: ['podSubnet: "10.244.1.0/16" has host bits set; write 10.244.0.0/16'],
        },
        {
            title: "networkPolicies is enforced with cni: none",
            given: { cni: "none", networkPolicies: "enforced" },
            expected: [
                'networkPolicies: "enforced" cannot be combined with "cni: none", ' +
                    'which leaves NetworkPolicies to your own pod network; set "networkPolicies: none"',
            ],
        },
        {
            title: "a subnet is IPv6",
            given: { podSubnet: "fd00::/56" },
            expected: [
                'podSubnet: "fd00::/56" makes IPv6 the primary family, but nodes reach the API over IPv4; ' +
                    "put an IPv4 CIDR first, for example 10.244.0.0/16,fd00::/56",
            ],
        },
        {
            title: "a subnet is loopback",
            given: { localSubnet: "127.0.0.0/24" },
            expected: [
                'localSubnet: "127.0.0.0/24" is a reserved range (loopback); ' +
                    "use a private network, for example 172.30.0.0/24",
            ],
        },
        {
            title: "subnets overlap",
            given: { podSubnet: "10.96.0.0/16", localSubnet: "10.97.0.0/24" },
            expected: [
                "podSubnet: 10.96.0.0/16 overlaps serviceSubnet 10.96.0.0/12; choose subnets that do not overlap",
                "serviceSubnet: 10.96.0.0/12 overlaps localSubnet 10.97.0.0/24; choose subnets that do not overlap",
            ],
        },
        {
            title: "the pod subnet has too few node CIDRs",
            given: { podSubnet: "10.244.0.0/22" },
            expected: [
                "podSubnet: 10.244.0.0/22 has room for 4 nodes with a /24 each, but the cluster needs 5; use a /21 or a larger subnet",
            ],
        },
        {
            title: "the pod subnet is smaller than one node CIDR",
            given: { podSubnet: "10.244.0.0/25" },
            expected: [
                "podSubnet: 10.244.0.0/25 has room for 0 nodes with a /24 each, but the cluster needs 5; use a /21 or a larger subnet",
            ],
        },
        {
            title: "the pod subnet has too few node CIDRs for an instance refresh of a pool at its maximum",
            given: {
                ...aws,
                workerPools: { batch: { autoscaling: { min: 0, max: 220 }, maxUnavailable: "25%" } },
            },
            expected: [
                "podSubnet: 10.244.0.0/16 has room for 256 nodes with a /24 each, but the cluster needs 280, " +
                    "including 55 spare for node replacements; use a /15 or a larger subnet",
            ],
        },
        {
            title: "the pod subnet has too few node CIDRs while nodes are replaced",
            given: { ...aws, workerNodes: 252, replace: ["worker-1", "worker-2"] },
            expected: [
                "podSubnet: 10.244.0.0/16 has room for 256 nodes with a /24 each, but the cluster needs 257, " +
                    "including 2 spare for node replacements; use a /15 or a larger subnet",
            ],
        },
        {
            title: "the pod subnet has too few node CIDRs of the IPv4 mask size",
            given: {
                workerNodes: 20,
                controllerManagerExtraArgs: { "node-cidr-mask-size-ipv4": 20 },
            },
            expected: [
                "podSubnet: 10.244.0.0/16 has room for 16 nodes with a /20 each, but the cluster needs 23; use a /15 or a larger subnet",
            ],
        },
        {
            title: "the last of several mask sizes yields too few node CIDRs",
            given: {
                podSubnet: "10.244.0.0/22",
                controllerManagerExtraArgs: { "node-cidr-mask-size": ["26", "24"] },
            },
            expected: [
                "podSubnet: 10.244.0.0/22 has room for 4 nodes with a /24 each, but the cluster needs 5; use a /21 or a larger subnet",
            ],
        },
        {
            title: "the node CIDR is larger than the pod subnet",
            given: { podSubnet: "10.244.0.0/20", controllerManagerExtraArgs: { "node-cidr-mask-size": 19 } },
            expected: [
                'controllerManagerExtraArgs: node-cidr-mask-size: "19" is not a valid node mask size for podSubnet 10.244.0.0/20; ' +
                    "use 20 to 32",
            ],
        },
        {
            title: "the node mask size is invalid for IPv4",
            given: { kubelet: { maxPods: 500 }, controllerManagerExtraArgs: { "node-cidr-mask-size-ipv4": "99" } },
            expected: [
                'controllerManagerExtraArgs: node-cidr-mask-size-ipv4: "99" is not a valid node mask size for podSubnet 10.244.0.0/16; ' +
                    "use 16 to 32",
            ],
        },
        {
            title: "both the pod subnet and the node mask size are invalid",
            given: { podSubnet: "10.244.0.0", controllerManagerExtraArgs: { "node-cidr-mask-size": 0 } },
            expected: [
                'podSubnet: "10.244.0.0" is not an IPv4 CIDR; for example 10.244.0.0/16',
                'controllerManagerExtraArgs: node-cidr-mask-size: "0" is not a valid node mask size for podSubnet 10.244.0.0; ' +
                    "use 1 to 32",
            ],
        },
        {
            title: "the generic, IPv4 and IPv6 mask sizes are all set",
            given: {
                controllerManagerExtraArgs: {
                    "node-cidr-mask-size": 24,
                    "node-cidr-mask-size-ipv4": 24,
                    "node-cidr-mask-size-ipv6": 64,
                },
            },
            expected: [
                "controllerManagerExtraArgs: node-cidr-mask-size and node-cidr-mask-size-ipv4 are mutually exclusive; " +
                    "keep one of them",
                "controllerManagerExtraArgs: node-cidr-mask-size-ipv6 needs an IPv6 CIDR in podSubnet; " +
                    "use node-cidr-mask-size-ipv4",
            ],
        },
        {
            title: "a small pod subnet relies on a mask size flag that kubeadm ignores",
            given: {
                podSubnet: "10.244.0.0/25",
                controllerManagerExtraArgs: { "node-cidr-mask-size": 28 },
            },
            expected: [
                "controllerManagerExtraArgs: node-cidr-mask-size: kubeadm's validation ignores this flag, " +
                    "assumes a /24 per node, " +
                    "and would reject podSubnet 10.244.0.0/25; use node-cidr-mask-size-ipv4, which kubeadm reads",
            ],
        },
        {
            title: "maxPods exceeds the addresses of a node CIDR",
            given: { kubelet: { maxPods: 256 }, workerPools: { gpu: { count: 1, kubelet: { maxPods: 500 } } } },
            expected: [
                "kubelet: maxPods: 256 exceeds the IP capacity of each node's /24 pod CIDR; " +
                    "use up to 255, or a lower node-cidr-mask-size in controllerManagerExtraArgs (existing nodes keep their current pod CIDR)",
                "workerPools: gpu: kubelet: maxPods: 500 exceeds the IP capacity of each node's /24 pod CIDR; " +
                    "use up to 255, or a lower node-cidr-mask-size in controllerManagerExtraArgs (existing nodes keep their current pod CIDR)",
            ],
        },
        {
            title: "maxPods exceeds the addresses of the IPv4 mask size",
            given: { kubelet: { maxPods: 64 }, controllerManagerExtraArgs: { "node-cidr-mask-size-ipv4": "26" } },
            expected: [
                "kubelet: maxPods: 64 exceeds the IP capacity of each node's /26 pod CIDR; " +
                    "use up to 63, or a lower node-cidr-mask-size-ipv4 in controllerManagerExtraArgs (existing nodes keep their current pod CIDR)",
            ],
        },
        {
            title: "the pod subnet has more node CIDRs than Kubernetes supports",
            given: {
                podSubnet: "10.0.0.0/8",
                controllerManagerExtraArgs: { "node-cidr-mask-size": 25 },
                serviceSubnet: "172.16.0.0/16",
            },
            expected: ["podSubnet: 10.0.0.0/8 is too large for a /25 per node; use a /9 or a smaller subnet"],
        },
        {
            title: "the service subnet is too large",
            given: { serviceSubnet: "11.0.0.0/8" },
            expected: ["serviceSubnet: 11.0.0.0/8 is too large; use a /12 or a smaller subnet"],
        },
        {
            title: "the service subnet is too small",
            given: { serviceSubnet: "10.96.0.0/29" },
            expected: ["serviceSubnet: 10.96.0.0/29 is too small; use a /28 or a larger subnet"],
        },
        {
            title: "the machines' subnet is too small",
            given: { localSubnet: "172.30.0.0/25" },
            expected: ["localSubnet: 172.30.0.0/25 is a /25; use a /16 to a /24"],
        },
        {
            title: "the machines' subnet has too few addresses",
            given: { workerNodes: 151 },
            expected: [
                "localSubnet: 172.30.0.0/24 has addresses for 150 workers, but the cluster has 151; use a subnet with more addresses (/16 is the largest allowed)",
            ],
        },
        {
            title: "the endpoint is inside the service subnet",
            given: { controlPlaneEndpoint: "10.96.0.1" },
            expected: [
                "controlPlaneEndpoint: 10.96.0.1 lies in serviceSubnet 10.96.0.0/12; use an address outside that subnet",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`is refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const accepted: { title: string; given: Record<string, unknown> }[] = [
        { title: "every address of the machines' subnet is used", given: { workerNodes: 150 } },
        { title: "the machines' subnet is a /16", given: { workerNodes: 200, localSubnet: "172.30.0.0/16" } },
        {
            title: "node-cidr-mask-size yields enough node CIDRs",
            given: { podSubnet: "10.244.0.0/23", controllerManagerExtraArgs: { "node-cidr-mask-size": "26" } },
        },
        {
            title: "node-cidr-mask-size-ipv4 yields enough node CIDRs",
            given: { podSubnet: "10.244.0.0/22", controllerManagerExtraArgs: { "node-cidr-mask-size-ipv4": "26" } },
        },
        {
            title: "the last of several mask sizes yields enough node CIDRs",
            given: { podSubnet: "10.244.0.0/22", controllerManagerExtraArgs: { "node-cidr-mask-size": ["24", "26"] } },
        },
        {
            title: "the pod subnet is smaller than a /24 and node-cidr-mask-size-ipv4 is set",
            given: { podSubnet: "10.244.0.0/25", controllerManagerExtraArgs: { "node-cidr-mask-size-ipv4": "28" } },
        },
        {
            title: "the pod subnet has a CIDR for each node and each replacement",
            given: { ...aws, workerNodes: 252, replace: ["worker-1"] },
        },
        {
            title: "node CIDRs are large enough for a higher maxPods",
            given: { kubelet: { maxPods: 500 }, controllerManagerExtraArgs: { "node-cidr-mask-size": "23" } },
        },
        {
            title: "maxPods is high and the user's CNI assigns pod addresses",
            given: { kubelet: { maxPods: 500 }, cni: "none" },
        },
    ];

    for (const { title, given } of accepted) {
        it(`is accepted when ${title}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
