import assert from "node:assert/strict";
import { validateUpdate } from "../../../components/changes/updateRules";
import { effectLines } from "../../support/effectLines";
import { factsOf } from "../../support/factsOf";

describe("changed kubelet flags", () => {
    it("restart only the kubelets whose effective flags differ", () => {
        const nodes = { "worker-2": { kubeletExtraArgs: { v: 4 } } };

        assert.deepEqual(effectLines(factsOf({ nodes, kubeletExtraArgs: { v: 2 } }), factsOf({ nodes })), [
            "control-plane-1: the kubelet restarts, pods keep running, one node at a time (kubeletExtraArgs)",
            "worker-1: the kubelet restarts, pods keep running (kubeletExtraArgs)",
        ]);
    });

    it("produce a notice if they apply only at node registration", () => {
        const after = factsOf({ nodes: { "worker-2": { kubeletExtraArgs: { "node-labels": "a=b" } } } });

        assert.equal(
            effectLines(factsOf({}), after).at(-1),
            "worker-2: changing node-labels has no effect until you replace the machine (kubeletExtraArgs)",
        );
    });

    it("replace the instances of an autoscaling pool", () => {
        const aws = { platform: "aws", awsZones: ["eu-central-1a"], awsAllowedCidrs: ["203.0.113.7/32"] };
        const withFlags = (kubeletExtraArgs: object) =>
            factsOf({ ...aws, workerPools: { batch: { autoscaling: { min: 1, max: 2 }, kubeletExtraArgs } } });

        assert.deepEqual(effectLines(withFlags({}), withFlags({ v: 2 })), [
            "instances of batch: AWS replaces the instances in batches of maxUnavailable (kubeletExtraArgs)",
        ]);
    });
});

describe("the cloud provider", () => {
    const flag = { kubeletExtraArgs: { "cloud-provider": "external" } };

    it("is the same whether set by cloudProvider or by the kubelet flag", () => {
        assert.deepEqual(factsOf({ cloudProvider: "external" }), factsOf(flag));
    });

    it("can change only when the machine is replaced", () => {
        const given = { nodes: { "worker-1": flag } };

        assert.match(
            validateUpdate(factsOf({}), factsOf(given)).join(),
            /none cannot become external on worker-1, because/,
        );
        assert.match(validateUpdate(factsOf(given), factsOf({})).join(), /external cannot become none/);
        assert.deepEqual(validateUpdate(factsOf({}), factsOf(given, { "worker-1": 1 })), []);
    });
});

describe("a node name", () => {
    const named = (name: string, machine = "worker-2") => ({ nodes: { [machine]: { name } } });

    it("can change only when the machine is replaced", () => {
        assert.match(validateUpdate(factsOf(named("a")), factsOf({})).join(), /a cannot become worker-2/);
        assert.deepEqual(validateUpdate(factsOf(named("a")), factsOf(named("b"), { "worker-2": 1 })), []);
    });

    it("cannot move to another machine in one update", () => {
        const after = factsOf({ ...named("a", "worker-3"), workerNodes: 3, withoutNodes: ["worker-2"] });

        assert.match(validateUpdate(factsOf(named("a")), after).join(), /a still belongs to worker-2/);
    });

    const refused: [Record<string, unknown>, RegExp][] = [
        [named("a_b"), /is not a valid node name/],
        [named(`${"a".repeat(60)}.test`), /is not a valid node name/],
        [named("worker-1"), /is already used by machine worker-1/],
        [named("load-balancer"), /is already used by machine load-balancer/],
        [{ nodes: { "worker-1": { name: "a" }, "worker-2": { name: "A" } } }, /is already used by machine worker-1/],
        [{ ...named("a"), platform: "aws" }, /cannot be used on platform aws/],
    ];
    for (const [given, expected] of refused) {
        it(`is refused in ${JSON.stringify(given)}`, () => {
            assert.throws(() => factsOf(given), expected);
        });
    }
});
