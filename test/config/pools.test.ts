import assert from "node:assert/strict";
import { hasOneNode, poolOf, poolsOf } from "../../config/pools";
import { bastionKeyOf } from "../support/awsOutputs";
import { configOf, problemsOf } from "../support/configOf";
import { hostKeys } from "../support/hosts";

describe("the pools of a cluster", () => {
    it("default to control-plane and worker", () => {
        const config = configOf({ workerLabels: { disk: "ssd" }, workerTaints: ["a:NoSchedule"] });

        assert.deepEqual(poolsOf(config), [
            {
                name: "control-plane",
                role: "control-plane",
                nodes: ["control-plane-1", "control-plane-2", "control-plane-3"],
                labels: {},
                taints: ["node-role.kubernetes.io/control-plane:NoSchedule"],
                kubelet: {},
                containerd: "",
                size: {},
                maxUnavailable: 1,
            },
            {
                name: "worker",
                role: "worker",
                nodes: ["worker-1", "worker-2"],
                labels: { disk: "ssd" },
                taints: ["a:NoSchedule"],
                kubelet: {},
                containerd: "",
                size: {},
                maxUnavailable: 1,
            },
        ]);
    });

    it("have their configured settings", () => {
        const gpu = {
            count: 3,
            labels: { "example.com/gpu": "a100" },
            taints: ["example.com/gpu:NoSchedule"],
            kubelet: { maxPods: 20 },
            containerd: "oom_score = 0",
            cpus: 2,
            memory: "4Gi",
            maxUnavailable: "2",
        };

        const [, , pool] = poolsOf(configOf({ workerPools: { gpu } }));

        assert.deepEqual(pool, {
            name: "gpu",
            role: "worker",
            nodes: ["gpu-1", "gpu-2", "gpu-3"],
            labels: gpu.labels,
            taints: gpu.taints,
            kubelet: gpu.kubelet,
            containerd: gpu.containerd,
            size: { cpus: 2, memoryMebibytes: 4096 },
            maxUnavailable: 2,
        });
    });

    it("omit nodes in withoutNodes, without renumbering the others", () => {
        const config = configOf({
            workerNodes: 3,
            workerPools: { gpu: { count: 2 } },
            withoutNodes: ["worker-2", "gpu-1"],
        });

        const [, worker, gpu] = poolsOf(config);
        assert.deepEqual([worker?.nodes, gpu?.nodes], [["worker-1", "worker-3"], ["gpu-2"]]);
        assert.equal(poolOf(config, "gpu-2")?.name, "gpu");
        assert.equal(poolOf(config, "gpu-1"), undefined);
    });

    const shares: { share: string; nodes: number; expected: number }[] = [
        { share: "10%", nodes: 0, expected: 1 },
        { share: "10%", nodes: 2, expected: 1 },
        { share: "10%", nodes: 10, expected: 1 },
        { share: "10%", nodes: 11, expected: 2 },
        { share: "25%", nodes: 10, expected: 3 },
        { share: "100%", nodes: 4, expected: 4 },
        { share: "3", nodes: 2, expected: 3 },
    ];

    for (const { share, nodes, expected } of shares) {
        it(`let ${expected} of ${nodes} nodes be unavailable for ${share}`, () => {
            const [, worker] = poolsOf(configOf({ workerNodes: nodes, workerMaxUnavailable: share }));

            assert.equal(worker?.maxUnavailable, expected);
        });
    }

    it("let control planes run workloads when no pool has a worker", () => {
        const gpu = { count: 1 };
        const taintsOf = (given: Record<string, unknown>) => configOf(given).controlPlaneTaints.length;

        assert.equal(taintsOf({ workerNodes: 0, workerPools: { gpu } }), 1);
        assert.equal(taintsOf({ workerNodes: 0, workerPools: { gpu: { count: 0 } } }), 0);
        assert.equal(taintsOf({ workerNodes: 1, withoutNodes: ["worker-1"] }), 0);
    });
});

describe("a pool", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "its name is reserved",
            given: { workerPools: { worker: { count: 1 } } },
            expected: ['workerPools: "worker" is a reserved name; choose another name, for example general'],
        },
        {
            title: "its name is not a DNS label",
            given: { workerPools: { GPU_a: { count: 1 } } },
            expected: [
                'workerPools: "GPU_a" cannot be used in node names; ' +
                    'use up to 57 lower-case letters, digits and "-", for example gpu',
            ],
        },
        {
            title: "it has no count",
            given: { workerPools: { gpu: {} } },
            expected: ["workerPools: gpu: count is missing; set it to the number of nodes in the pool"],
        },
        {
            title: "its count is not a number",
            given: { workerPools: { gpu: { count: "two" } } },
            expected: ['workerPools: gpu: count: "two" is not a whole number from 0 to 99999'],
        },
        {
            title: "a field is misspelt",
            given: { workerPools: { gpu: { count: 1, label: {} } } },
            expected: [
                'workerPools: gpu: "label" is not known; ' +
                    "a pool has count, autoscaling, labels, taints, kubelet, kubeletExtraArgs, containerd, cpus, memory, maxUnavailable",
            ],
        },
        {
            title: "a field is unknown",
            given: { workerPools: { gpu: { count: 1, instanceType: "x" } } },
            expected: [
                'workerPools: gpu: "instanceType" is not known; ' +
                    "a pool has count, autoscaling, labels, taints, kubelet, kubeletExtraArgs, containerd, cpus, memory, maxUnavailable",
            ],
        },
        {
            title: "its maxUnavailable is zero",
            given: { workerMaxUnavailable: "0", workerPools: { gpu: { count: 1, maxUnavailable: "0%" } } },
            expected: [
                'workerMaxUnavailable: "0" is neither a positive number of nodes nor a percentage; ' +
                    "use a value like 2 or 25%",
                'workerPools: gpu: maxUnavailable: "0%" is neither a positive number of nodes nor a percentage; ' +
                    "use a value like 2 or 25%",
            ],
        },
        {
            title: "its cpus and memory are invalid",
            given: { workerPools: { gpu: { count: 1, cpus: 0, memory: "4GB" } } },
            expected: [
                "workerPools: gpu: cpus: 0 is too few; use 1 or more, or leave it out",
                'workerPools: gpu: memory: "4GB" is not an amount of memory; for example 4Gi or 1500Mi',
            ],
        },
        {
            title: "its machines are too small for a worker",
            given: { workerPools: { gpu: { count: 1, memory: "512Mi" } } },
            expected: ["workerPools: gpu: memory: 512Mi is less than a worker needs; use 900Mi or more"],
        },
        {
            title: "its kubelet has a field that the program sets",
            given: { workerPools: { gpu: { count: 1, kubelet: { cgroupDriver: "cgroupfs" } } } },
            expected: ["workerPools: gpu: kubelet: cgroupDriver must be systemd, to match containerd; leave it out"],
        },
        {
            title: "its labels and taints are invalid",
            given: {
                workerPools: {
                    gpu: { count: 1, labels: { "node-role.kubernetes.io/control-plane": "" }, taints: ["a"] },
                },
            },
            expected: [
                "workerPools: gpu: node-role.kubernetes.io/control-plane would make a worker look like a " +
                    "control plane; leave it out",
                'workerPools: gpu: "a" is not a taint; write key=value:Effect or key:Effect',
            ],
        },
        {
            title: "the subnet of the machines has no room for it",
            given: { workerPools: { gpu: { count: 61 } } },
            expected: [
                "localSubnet: 172.30.0.0/24 has addresses for 60 nodes in workerPools, but the cluster has 61; " +
                    "move some to workerNodes, which has a separate address range",
            ],
        },
        {
            title: "the pod subnet has no room for it",
            given: { podSubnet: "10.244.0.0/21", workerPools: { gpu: { count: 4 } } },
            expected: [
                "podSubnet: 10.244.0.0/21 has room for 8 nodes with a /24 each, but the cluster needs 9; use a /20 or a larger subnet",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`is refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    for (const platform of ["aws", "hosts"]) {
        for (const size of [{ cpus: 2 }, { memory: "4Gi" }]) {
            it(`is refused with ${JSON.stringify(size)} on platform ${platform}`, () => {
                const problems = problemsOf({ platform, workerPools: { gpu: { count: 1, ...size } } });

                assert.ok(
                    problems.includes("workerPools: gpu: cpus and memory apply only to platform local; remove them"),
                );
            });
        }
    }
});

const aws = {
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b"],
    awsAllowedCidrs: ["203.0.113.7/32"],
};

describe("the name of a pool", () => {
    const autoscaling = { min: 0, max: 9 };
    const cases: { title: string; on: Record<string, unknown>; pool: Record<string, unknown>; limit: number }[] = [
        { title: "leaves room for the number of a node", on: {}, pool: { count: 1 }, limit: 57 },
        { title: "leaves room for the id of an instance too", on: aws, pool: { count: 1 }, limit: 50 },
        {
            title: "needs no room for an instance id in an auto scaling pool",
            on: aws,
            pool: { autoscaling },
            limit: 57,
        },
    ];

    for (const { title, on, pool, limit } of cases) {
        it(title, () => {
            const named = (length: number) => problemsOf({ ...on, workerPools: { ["a".repeat(length)]: pool } });

            assert.deepEqual(named(limit), []);
            assert.deepEqual(named(limit + 1), [
                `workerPools: "${"a".repeat(limit + 1)}" cannot be used in node names; ` +
                    `use up to ${limit} lower-case letters, digits and "-", for example gpu`,
            ]);
        });
    }
});

describe("hasOneNode", () => {
    const one = { controlPlaneNodes: 1, workerNodes: 0 };
    const pools = { spot: { autoscaling: { min: 0, max: 3 } } };

    [
        { title: "a single control plane", given: one, expected: true },
        { title: "a control plane and a worker", given: { ...one, workerNodes: 1 }, expected: false },
        { title: "three control planes", given: { controlPlaneNodes: 3, workerNodes: 0 }, expected: false },
        {
            title: "a control plane whose only worker is in withoutNodes",
            given: { ...one, workerNodes: 1, withoutNodes: ["worker-1"] },
            expected: true,
        },
        {
            title: "a control plane and an auto scaling pool",
            given: { ...one, ...aws, workerPools: pools },
            expected: false,
        },
    ].forEach(({ title, given, expected }) => {
        it(`is ${String(expected)} for ${title}`, () => {
            assert.equal(hasOneNode(configOf(given)), expected);
        });
    });
});

describe("the keys withoutNodes and replace", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a name is misspelt",
            given: { withoutNodes: ["wroker-1"], replace: ["control-plain-2"] },
            expected: [
                'withoutNodes: "wroker-1" is not a node of this cluster; did you mean worker-1?',
                'replace: "control-plain-2" is not a node of this cluster; did you mean control-plane-2?',
            ],
        },
        {
            title: "a name's number is out of range",
            given: { workerNodes: 1, withoutNodes: ["worker-2"], replace: ["control-plane-4"] },
            expected: [
                'withoutNodes: "worker-2" is not a node of this cluster; the cluster has worker-1 only; remove worker-2 from the list',
                'replace: "control-plane-4" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3; remove control-plane-4 from the list",
            ],
        },
        {
            title: "a name belongs to an empty pool and resembles another pool's node",
            given: { workerPools: { gpu: { count: 0 }, gpu2: { count: 1 } }, replace: ["gpu-1"] },
            expected: [
                'replace: "gpu-1" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2 and gpu2-1",
            ],
        },
        {
            title: "a name matches no node",
            given: { workerPools: { gpu: { count: 2 } }, replace: ["database"] },
            expected: [
                'replace: "database" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2 and gpu-1 to gpu-2",
            ],
        },
        {
            title: "replace names the load balancer on AWS",
            given: {
                platform: "aws",
                awsZones: ["eu-central-1a", "eu-central-1b"],
                awsAllowedCidrs: ["203.0.113.7/32"],
                replace: ["load-balancer"],
            },
            expected: [
                'replace: "load-balancer" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2",
            ],
        },
        {
            title: "withoutNodes names a load balancer",
            given: { withoutNodes: ["load-balancer"] },
            expected: [
                'withoutNodes: "load-balancer" is not a node of this cluster; ' +
                    "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2",
            ],
        },
        {
            title: "withoutNodes names a control plane",
            given: { withoutNodes: ["control-plane-2"] },
            expected: [
                "withoutNodes: control-plane-2 is a control plane, but only workers can be listed; remove the entry " +
                    '(to shrink the cluster, lower controlPlaneNodes; to rebuild the node, list it in "replace")',
            ],
        },
        {
            title: "a name is given twice, or in both",
            given: { withoutNodes: ["worker-1", "worker-1"], replace: ["worker-1"] },
            expected: [
                "withoutNodes: worker-1 is given more than once",
                "replace: worker-1 is in withoutNodes too; remove it from one of the two lists",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    it("accept the load balancer in replace", () => {
        assert.deepEqual(problemsOf({ replace: ["load-balancer", "worker-1"] }), []);
    });

    it("accept the managed AWS bastion in replace, but not an existing bastion", () => {
        const aws = {
            platform: "aws",
            awsZones: ["eu-central-1a", "eu-central-1b"],
            awsAllowedCidrs: ["203.0.113.7/32"],
            replace: ["bastion"],
        };
        const awsVpc = {
            id: "vpc-1a2b3c4d",
            privateSubnets: ["subnet-1a", "subnet-1b"],
            publicSubnets: ["subnet-2a", "subnet-2b"],
        };
        const awsBastion = { host: "203.0.113.9", user: "admin", hostKey: hostKeys[0], from: "sg-0a1b2c3d" };

        assert.deepEqual(problemsOf(aws), []);
        assert.deepEqual(problemsOf({ ...aws, awsVpc, awsBastion, awsBastionKey: bastionKeyOf("none") }), [
            'replace: "bastion" is not a node of this cluster; ' +
                "the cluster has control-plane-1 to control-plane-3 and worker-1 to worker-2",
        ]);
    });

    it("allow settings for a node in withoutNodes", () => {
        assert.deepEqual(problemsOf({ withoutNodes: ["worker-1"], nodes: { "worker-1": { labels: { a: "b" } } } }), []);
    });
});
