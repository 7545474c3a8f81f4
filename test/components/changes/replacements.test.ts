import assert from "node:assert/strict";
import { parallelismRules, generationsAfter, replacementRules } from "../../../components/changes/replacements";
import { neverRestored, restoreAfter } from "../../../components/changes/restores";

describe("generationsAfter", () => {
    const nodes = ["control-plane-1", "worker-1", "worker-2"];
    const cases: {
        title: string;
        before?: Partial<Parameters<typeof generationsAfter>[0]>;
        replace?: readonly string[];
        nodesAfter?: readonly string[];
        expected: Record<string, number>;
    }[] = [
        { title: "is empty if no replacement was ever requested", expected: {} },
        { title: "is 1 for a name that is new in the list", replace: ["worker-1"], expected: { "worker-1": 1 } },
        {
            title: "is unchanged for a name that stays in the list",
            before: { replace: ["worker-1"], generations: { "worker-1": 1 } },
            replace: ["worker-1"],
            expected: { "worker-1": 1 },
        },
        {
            title: "is unchanged for a name that is removed from the list",
            before: { replace: ["worker-1"], generations: { "worker-1": 1 } },
            expected: { "worker-1": 1 },
        },
        {
            title: "is incremented for a name that is added to the list again",
            before: { generations: { "worker-1": 1 } },
            replace: ["worker-1"],
            expected: { "worker-1": 2 },
        },
        {
            title: "counts each name separately",
            before: { replace: ["worker-1"], generations: { "worker-1": 4 } },
            replace: ["worker-1", "worker-2", "control-plane-1"],
            expected: { "control-plane-1": 1, "worker-1": 4, "worker-2": 1 },
        },
        {
            title: "is 1 for a node that no completed update has recorded, since its machine may be lost",
            replace: ["worker-3"],
            nodesAfter: [...nodes, "worker-3"],
            expected: { "worker-3": 1 },
        },
        {
            title: "drops a removed node",
            before: { generations: { "worker-2": 1 } },
            nodesAfter: ["control-plane-1", "worker-1"],
            expected: {},
        },
    ];

    for (const { title, before, replace = [], nodesAfter = nodes, expected } of cases) {
        it(title, () => {
            assert.deepEqual(
                generationsAfter({ replace: [], generations: {}, ...before }, { nodes: nodesAfter, replace }),
                expected,
            );
        });
    }
});

describe("replacing a node's machine", () => {
    const cluster = (controlPlanes: number, generations = {}, kubernetesVersion = "1.36.4") => ({
        platform: "local" as const,
        kubernetesVersion,
        controlPlaneNodes: Array.from({ length: controlPlanes }, (_, index) => `control-plane-${index + 1}`),
        workerNodes: ["worker-1"] as readonly string[],
        etcdNodes: [] as readonly string[],
        replace: [] as readonly string[],
        generations,
        restore: neverRestored,
    });
    const restored = { restore: restoreAfter(neverRestored, "a.db", "abc") };
    const external = (etcdNodes: readonly string[], generations = {}) => ({ ...cluster(1, generations), etcdNodes });
    const members = ["etcd-1", "etcd-2", "etcd-3"];
    const addresses = (net: string) =>
        Object.fromEntries(members.map((name, index) => [name, `10.0.${net}.3${index + 1} key`]));
    const adminMoves = (machine: string) =>
        `hosts: ${machine} cannot be replaced or have its SSH login changed in an update that removes nodes (worker-1), ` +
        "because the removal runs kubectl on that machine; update the machine first, and remove the nodes afterwards";
    const only =
        "replace: control-plane-1 is the only control plane, so no other machine holds the cluster's data; " +
        "set controlPlaneNodes to 3 first, and replace the machine in a second update";
    const all = { "control-plane-1": 1, "control-plane-2": 1, "control-plane-3": 1 };
    const cases: {
        title: string;
        from: Parameters<typeof replacementRules>[0];
        to: Parameters<typeof replacementRules>[1];
        expected: string[];
    }[] = [
        { title: "is allowed for all control planes", from: cluster(3), to: cluster(3, all), expected: [] },
        {
            title: "is allowed for a worker of a cluster with one control plane",
            from: cluster(1),
            to: cluster(1, { "worker-1": 1 }),
            expected: [],
        },
        {
            title: "does not block an upgrade once it is complete",
            from: cluster(1, { "control-plane-1": 1 }),
            to: cluster(1, { "control-plane-1": 1 }, "1.37.1"),
            expected: [],
        },
        {
            title: "is refused for the only control plane",
            from: cluster(1),
            to: cluster(1, { "control-plane-1": 1 }),
            expected: [only],
        },
        {
            title: "is refused for the only control plane even if the update adds more",
            from: cluster(1),
            to: cluster(3, { "control-plane-1": 1 }),
            expected: [only],
        },
        {
            title: "is allowed for all members of external etcd",
            from: external(members),
            to: external(members, { "etcd-1": 1, "etcd-2": 1, "etcd-3": 1 }),
            expected: [],
        },
        {
            title: "is refused for the only member of external etcd",
            from: external(["etcd-1"]),
            to: external(["etcd-1"], { "etcd-1": 1 }),
            expected: [
                "replace: etcd-1 is the only member of etcd, so no other machine holds the cluster's data; " +
                    "set etcdNodes to 3 first, and replace the machine in a second update",
            ],
        },
        {
            title: "is refused if no external etcd member keeps its address",
            from: { ...external(members), machines: addresses("1") },
            to: { ...external(members), machines: addresses("2") },
            expected: [
                "etcdNodes: no other etcd member would keep running at its current address while etcd-1, etcd-2, etcd-3 are replaced; " +
                    "change one member first, and the others in a second update",
            ],
        },
        {
            title: "is allowed if one external etcd member keeps its address",
            from: { ...external(members), machines: addresses("1") },
            to: { ...external(members), machines: { ...addresses("2"), "etcd-3": "10.0.1.33 key" } },
            expected: [],
        },
        {
            title: "is refused for the only remaining external etcd member",
            from: external(members),
            to: external(["etcd-1"], { "etcd-1": 1 }),
            expected: [
                "etcdNodes: no other etcd member would keep running at its current address while etcd-1 is replaced; " +
                    "change one member first, and the others in a second update",
            ],
        },
        {
            title: "is allowed for a worker while etcd members are removed",
            from: external(members),
            to: external(["etcd-1"], { "worker-1": 1 }),
            expected: [],
        },
        {
            title: "is refused if the admin machine is replaced too",
            from: { ...cluster(3), machines: { "load-balancer": "10.0.0.5 key", "worker-1": "10.0.0.21 key" } },
            to: { ...cluster(3), machines: { "load-balancer": "10.0.0.6 key", "worker-1": "10.0.0.22 key" } },
            expected: [adminMoves("load-balancer")],
        },
        {
            title: "is refused for the admin machine while a node is removed",
            from: { ...cluster(3), machines: { admin: "10.0.0.5 key" } },
            to: { ...cluster(3), workerNodes: [], machines: { admin: "10.0.0.5 other" } },
            expected: [adminMoves("admin")],
        },
        {
            title: "is refused if the admin machine's login changes",
            from: { ...cluster(3), adminLogin: "root@10.0.0.5:22", machines: { admin: "10.0.0.5 key" } },
            to: {
                ...cluster(3, { "worker-1": 1 }),
                adminLogin: "ops@10.0.0.5:22",
                machines: { admin: "10.0.0.5 key" },
            },
            expected: [adminMoves("admin")],
        },
        {
            title: "is refused if the AWS bastion changes",
            from: { ...cluster(3), platform: "aws", adminLogin: "ops@10.0.0.5 key" },
            to: { ...cluster(3, { "worker-1": 1 }), platform: "aws", adminLogin: "ops@10.0.0.6 key" },
            expected: [adminMoves("admin").replace("hosts: admin", "awsBastion: the bastion")],
        },
        {
            title: "is refused if another machine becomes the admin machine",
            from: { ...cluster(3), machines: { "load-balancer": "10.0.0.5 key" } },
            to: { ...cluster(3, { "worker-1": 1 }), machines: { admin: "10.0.0.6 key" } },
            expected: [adminMoves("load-balancer")],
        },
        {
            title: "is allowed for the admin machine if no node is removed",
            from: { ...cluster(3), machines: { "load-balancer": "10.0.0.5 key" } },
            to: { ...cluster(3), workerNodes: ["worker-1", "worker-2"], machines: { "load-balancer": "10.0.0.6 key" } },
            expected: [],
        },
        {
            title: "is allowed together with the admin machine in a restore",
            from: { ...cluster(3), machines: { "load-balancer": "10.0.0.5 key", "worker-1": "10.0.0.21 key" } },
            to: {
                ...cluster(3),
                ...restored,
                machines: { "load-balancer": "10.0.0.6 key", "worker-1": "10.0.0.22 key" },
            },
            expected: [],
        },
        {
            title: "is refused for the only control plane even with external etcd",
            from: external(["etcd-1"]),
            to: external(["etcd-1"], { "control-plane-1": 1 }),
            expected: [only.replace("holds the cluster's data", "serves the Kubernetes API")],
        },
        {
            title: "is refused for the only control plane if its host changes",
            from: { ...cluster(1), machines: { "control-plane-1": "10.0.0.11 key" } },
            to: { ...cluster(1), machines: { "control-plane-1": "10.0.0.12 key" } },
            expected: [only.replace("replace:", "hosts:")],
        },
        {
            title: "is refused for the only external etcd member if its host changes",
            from: { ...external(["etcd-1"]), machines: { "etcd-1": "10.0.0.31 key" } },
            to: { ...external(["etcd-1"]), machines: { "etcd-1": "10.0.0.32 key" } },
            expected: [
                "hosts: etcd-1 is the only member of etcd, so no other machine holds the cluster's data; " +
                    "set etcdNodes to 3 first, and replace the machine in a second update",
            ],
        },
        {
            title: "is allowed for the only control plane and the only member of etcd in a restore",
            from: {
                ...external(["etcd-1"]),
                machines: { "control-plane-1": "10.0.0.11 key", "etcd-1": "10.0.0.31 key" },
            },
            to: {
                ...external(["etcd-1"]),
                ...restored,
                machines: { "control-plane-1": "10.0.0.12 key", "etcd-1": "10.0.0.32 key" },
            },
            expected: [],
        },
        {
            title: "is allowed in a restore of an earlier version",
            from: cluster(3, {}, "1.37.1"),
            to: { ...cluster(3, { "worker-1": 1 }, "1.36.4"), ...restored },
            expected: [],
        },
        {
            title: "is refused even in a restore if the new host still belongs to another node",
            from: { ...cluster(3), machines: { "worker-1": "10.0.0.21 key", "worker-2": "10.0.0.22 key" } },
            to: { ...cluster(3), ...restored, machines: { "worker-1": "10.0.0.22 key" } },
            expected: [
                "hosts: worker-1 cannot take over the machine of worker-2 until an update has reset it; " +
                    "first run an update that removes or moves worker-2, then assign the freed machine to worker-1",
            ],
        },
        {
            title: "is refused if the new host still belongs to another node",
            from: { ...cluster(3), machines: { "worker-1": "10.0.0.21 key", "worker-2": "10.0.0.22 key" } },
            to: { ...cluster(3), machines: { "worker-1": "10.0.0.22 key", "worker-3": "10.0.0.23 key" } },
            expected: [
                "hosts: worker-1 cannot take over the machine of worker-2 until an update has reset it; " +
                    "first run an update that removes or moves worker-2, then assign the freed machine to worker-1",
            ],
        },
        {
            title: "is not triggered by a host that is recorded for the first time",
            from: { ...cluster(1), machines: {} },
            to: { ...cluster(1), machines: { "control-plane-1": "10.0.0.11 key" } },
            expected: [],
        },
        {
            title: "is refused in an upgrade",
            from: cluster(3),
            to: cluster(3, { "worker-1": 2 }, "1.37.1"),
            expected: [
                "replace: an upgrade and node replacements (worker-1) cannot be combined in one update; " +
                    "upgrade first, then replace the nodes",
            ],
        },
        {
            title: "is refused in an upgrade if the machine's size changes",
            from: { ...cluster(3), sizes: { "worker-1": "2 CPUs", "worker-2": "2 CPUs" } },
            to: { ...cluster(3, {}, "1.37.1"), sizes: { "worker-1": "4 CPUs", "worker-2": "2 CPUs" } },
            expected: [
                "workerPools: an upgrade and node replacements (worker-1) cannot be combined in one update; " +
                    "upgrade first, then replace the nodes",
            ],
        },
        {
            title: "is refused in an upgrade for a name that was in the list before",
            from: { ...cluster(3), replace: ["worker-1"], machines: { "worker-1": "10.0.0.21 key" } },
            to: { ...cluster(3, {}, "1.37.1"), replace: ["worker-1"], machines: { "worker-1": "10.0.0.22 key" } },
            expected: [
                "hosts: an upgrade and node replacements (worker-1) cannot be combined in one update; " +
                    'upgrade first, then replace the nodes; to replace a lost machine during the upgrade anyway, change its "hosts" entry and add its name to the "replace" list',
            ],
        },
        {
            title: "is refused for the only control plane if its size changes",
            from: { ...cluster(1), platform: "aws", sizes: { "control-plane-1": "t3.medium" } },
            to: { ...cluster(1), platform: "aws", sizes: { "control-plane-1": "m7i.large" } },
            expected: [only.replace("replace", "awsMachines")],
        },
        {
            title: "is not triggered by a size that is recorded for the first time",
            from: { ...cluster(3), sizes: { "worker-1": "2 CPUs" } },
            to: { ...cluster(3, {}, "1.37.1"), sizes: { "worker-1": "2 CPUs", "worker-2": "4 CPUs" } },
            expected: [],
        },
        {
            title: "is refused in an upgrade if the node's host changes",
            from: { ...cluster(3), machines: { "worker-1": "10.0.0.21 key" } },
            to: { ...cluster(3, {}, "1.37.1"), machines: { "worker-1": "10.0.0.22 key" } },
            expected: [
                "hosts: an upgrade and node replacements (worker-1) cannot be combined in one update; " +
                    'upgrade first, then replace the nodes; to replace a lost machine during the upgrade anyway, change its "hosts" entry and add its name to the "replace" list',
            ],
        },
        {
            title: "is allowed in an upgrade for a machine that was lost during it",
            from: { ...cluster(3), machines: { "worker-1": "10.0.0.21 key" } },
            to: {
                ...cluster(3, { "worker-1": 1 }, "1.37.1"),
                replace: ["worker-1"],
                machines: { "worker-1": "10.0.0.22 key" },
            },
            expected: [],
        },
    ];

    for (const { title, from, to, expected } of cases) {
        it(title, () => {
            assert.deepEqual(replacementRules(from, to), expected);
        });
    }

    const many = { "control-plane-1": 1, "control-plane-2": 1, "control-plane-3": 1, "worker-1": 1 };

    it("is refused for more nodes than Pulumi's parallelism, which would deadlock", () => {
        assert.deepEqual(parallelismRules(cluster(3), cluster(3, many), 4), []);
        assert.deepEqual(parallelismRules(cluster(3), cluster(3, many), 3), [
            "4 node replacements would deadlock, because Pulumi runs only 3 operations in parallel; " +
                "put PULUMI_PARALLEL=5 in front of the command",
        ]);
    });

    it("is not limited by parallelism if the replacement joins first, or in a restore", () => {
        const after = cluster(3, many);

        assert.deepEqual(parallelismRules(cluster(3), { ...after, platform: "aws" }, 1), []);
        assert.deepEqual(parallelismRules(cluster(3), { ...after, ...restored }, 1), []);
    });

    it("is limited by parallelism for etcd members on AWS, which are removed first", () => {
        const after = { ...external(members, { "etcd-1": 1, "etcd-2": 1 }), platform: "aws" as const };

        assert.match(parallelismRules(external(members), after, 1).join(), /^2 node replacements/);
    });
});
