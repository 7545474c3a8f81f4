import assert from "node:assert/strict";
import { effectLines } from "../../../support/effectLines";
import { neverRestored } from "../../../../components/changes/restores";
import { type ClusterFacts, facts } from "../../../../components/changes/clusterFacts";
import { validateUpdate } from "../../../../components/changes/updateRules";
import { existingBastion } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";

const aws = {
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b"],
    awsAllowedCidrs: ["203.0.113.7/32"],
};
const small = { controlPlaneNodes: 1, workerNodes: 2 };

describe("the subnets of an existing VPC", () => {
    const privateSubnets = ["subnet-1a", "subnet-1b"];
    const publicSubnets = ["subnet-2a", "subnet-2b"];
    const otherSubnets = ["subnet-2a", "subnet-3b"];
    const inVpc = (given: Record<string, unknown>) => ({ awsVpc: { id: "vpc-1a", privateSubnets, ...given } });
    const apart = "restore the previous subnets, or create a second stack and move the workloads";
    const cases: {
        title: string;
        from: Record<string, unknown>;
        to: Record<string, unknown>;
        expected: string[];
    }[] = [
        {
            title: "may stay as they are",
            from: inVpc({ publicSubnets }),
            to: inVpc({ publicSubnets }),
            expected: [],
        },
        {
            title: "cannot be changed",
            from: inVpc({ publicSubnets }),
            to: inVpc({ privateSubnets: ["subnet-1a", "subnet-3b"], publicSubnets: otherSubnets }),
            expected: [
                "awsVpc: privateSubnets: cannot change from subnet-1a, subnet-1b to subnet-1a, subnet-3b, " +
                    `because machines and load balancers use the current subnets; ${apart}`,
                "awsVpc: publicSubnets: cannot change from subnet-2a, subnet-2b to subnet-2a, subnet-3b, " +
                    `because machines and load balancers use the current subnets; ${apart}`,
            ],
        },
        {
            title: "can gain public subnets when a public endpoint needs them",
            from: { ...inVpc({}), ...existingBastion },
            to: { ...inVpc({ publicSubnets }), ...existingBastion, awsPublicEndpoint: true },
            expected: [],
        },
        {
            title: "can lose public subnets that are no longer needed",
            from: { ...inVpc({ publicSubnets }), ...existingBastion, awsPublicEndpoint: true },
            to: { ...inVpc({}), ...existingBastion },
            expected: [],
        },
        {
            title: "can change if they are public and were unused",
            from: { ...inVpc({ publicSubnets }), ...existingBastion },
            to: { ...inVpc({ publicSubnets: otherSubnets }), ...existingBastion, awsPublicEndpoint: true },
            expected: [],
        },
        {
            title: "are not reported separately when the VPC itself changes",
            from: {},
            to: inVpc({ publicSubnets }),
            expected: [
                "awsVpc: 10.0.0.0/16 cannot become vpc-1a, because this key determines the addresses of the machines; " +
                    "restore the previous value, or create a second stack and move the workloads",
            ],
        },
    ];

    for (const { title, from, to, expected } of cases) {
        it(title, () => {
            assert.deepEqual(validateUpdate(clusterOf(from), clusterOf(to)), expected);
        });
    }

    it("are not compared if an earlier release did not record them", () => {
        const { awsPrivateSubnets, awsPublicSubnets, ...before } = clusterOf(inVpc({ publicSubnets }));

        assert.deepEqual([awsPrivateSubnets, awsPublicSubnets], ["subnet-1a, subnet-1b", "subnet-2a, subnet-2b"]);
        assert.deepEqual(
            validateUpdate(before, clusterOf(inVpc({ privateSubnets: otherSubnets, publicSubnets: otherSubnets }))),
            [],
        );
    });
});

describe("the machines of a cluster on AWS", () => {
    const machines = (awsMachines: Record<string, unknown>, given: Record<string, unknown> = {}): ClusterFacts =>
        clusterOf({ ...small, awsMachines, ...given });

    it("are recorded with their instance type and whether they are spot instances", () => {
        assert.deepEqual(machines({ worker: { type: "m7g.large", spot: true } }).sizes, {
            "control-plane-1": "t4g.medium",
            "worker-1": "m7g.large spot",
            "worker-2": "m7g.large spot",
            bastion: "t4g.small",
        });
    });

    it("do not include an existing bastion", () => {
        const awsVpc = { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b"] };

        assert.equal("bastion" in (machines({}, { awsVpc, ...existingBastion }).sizes ?? {}), false);
    });

    it("include the bastion, which is reported as replaced when its type changes", () => {
        const [before, after] = [machines({}), machines({ bastion: { type: "t4g.large" } })];
        const { bastion, ...nodes } = before.sizes ?? {};

        assert.equal(bastion, "t4g.small");
        assert.deepEqual(effectLines(before, after), ["bastion: the machine is replaced (awsMachines)"]);
        // Facts as an earlier release recorded them.
        assert.deepEqual(effectLines({ ...before, sizes: nodes }, after), []);
    });

    it("are replaced when they switch to or from spot instances", () => {
        const others =
            "worker-1, worker-2: the new machine joins first, then the old node is drained and removed (awsMachines)";
        const [before, after] = [machines({}), machines({ worker: { spot: true } })];

        assert.deepEqual(effectLines(before, after), [others]);
        assert.deepEqual(effectLines(after, before), [others]);
        assert.deepEqual(validateUpdate(before, after), []);
    });

    it("cannot switch to spot instances during an upgrade", () => {
        const from = machines({}, { kubernetesVersion: "1.37.0" });

        assert.deepEqual(validateUpdate(from, machines({ worker: { spot: true } })), [
            "awsMachines: an upgrade and node replacements (worker-1, worker-2) cannot be combined in one update; " +
                "upgrade first, then replace the nodes",
        ]);
    });
});

describe("the disks of machines on AWS", () => {
    const pools = { controlPlaneNodes: 1, workerNodes: 1, workerPools: { batch: { count: 2 } } };
    const disks = (awsMachines: Record<string, unknown>): ClusterFacts => clusterOf({ ...pools, awsMachines });
    const large = disks({ batch: { disk: 100 }, bastion: { disk: 32 } });

    it("are recorded by machine", () => {
        assert.deepEqual(large.disks, {
            "control-plane-1": 40,
            "worker-1": 40,
            "batch-1": 100,
            "batch-2": 100,
            bastion: 32,
        });
    });

    it("cannot shrink", () => {
        assert.deepEqual(validateUpdate(large, disks({ batch: { disk: 60 } })), [
            "awsMachines: batch: disk: cannot change from 100 GiB to 60, because the volumes of batch-1, batch-2 cannot shrink; " +
                'restore the previous value, or add these machines to the "replace" list in the same edit, ' +
                "which deletes all data on their disks",
            "awsMachines: bastion: disk: cannot change from 32 GiB to 16, because the volumes of bastion cannot shrink; " +
                'restore the previous value, or add these machines to the "replace" list in the same edit, ' +
                "which deletes all data on their disks",
        ]);
    });

    it("can be smaller on replacement machines", () => {
        const smaller = disks({ batch: { type: "m7g.large", disk: 60 } });

        assert.deepEqual(validateUpdate(large, { ...smaller, generations: { bastion: 1 } }), []);
    });

    it("grow in place unless the machine is replaced, and their file systems grow at the next boot", () => {
        const larger = disks({ "control-plane": { disk: 60 }, batch: { disk: 200 }, bastion: { disk: 32 } });

        assert.deepEqual(validateUpdate(large, larger), []);
        assert.deepEqual(effectLines(large, { ...larger, generations: { "batch-2": 1 } }), [
            "control-plane-1: the disk grows to 60 GiB, and its file system grows at the next boot (awsMachines)",
            "batch-1: the disk grows to 200 GiB, and its file system grows at the next boot (awsMachines)",
            "batch-2: the new machine joins first, then the old node is drained and removed (replace)",
        ]);
    });

    it("are not compared if an earlier release did not record them", () => {
        const { disks: recorded, ...before } = large;

        assert.notEqual(recorded, undefined);
        assert.deepEqual(validateUpdate(before, disks({})), []);
        assert.deepEqual(effectLines(before, disks({ batch: { disk: 200 } })), []);
    });
});

function clusterOf(given: Record<string, unknown>): ClusterFacts {
    return facts(configOf({ ...aws, ...given }), "api.dev.internal:6443", {
        renewals: {},
        generations: {},
        restore: neverRestored,
        hosts: {},
    });
}
