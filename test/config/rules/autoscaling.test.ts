import assert from "node:assert/strict";
import { nodeNames } from "../../../config/rules/nodes";
import { autoscalingPools } from "../../../config/pools";
import { configOf, problemsOf } from "../../support/configOf";

const aws = {
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b"],
    awsAllowedCidrs: ["203.0.113.7/32"],
};
const batch = { autoscaling: { min: 0, max: 10 } };

describe("an autoscaling pool", () => {
    it("has no named nodes, and is listed by autoscalingPools", () => {
        const config = configOf({
            ...aws,
            workerNodes: 0,
            workerPools: { batch: { ...batch, maxUnavailable: "25%" } },
        });

        assert.deepEqual(nodeNames(config).workers, []);
        assert.deepEqual(autoscalingPools(config), [
            { name: "batch", labels: {}, taints: [], kubelet: {}, containerd: "", min: 0, max: 10, maxUnavailable: 3 },
        ]);
    });

    it("keeps the control planes tainted, like any worker pool", () => {
        assert.deepEqual(configOf({ ...aws, workerNodes: 0, workerPools: { batch } }).controlPlaneTaints, [
            "node-role.kubernetes.io/control-plane:NoSchedule",
        ]);
        assert.deepEqual(configOf({ ...aws, workerNodes: 0 }).controlPlaneTaints, []);
    });

    it("accepts an instance type, like other pools", () => {
        assert.deepEqual(
            problemsOf({ ...aws, workerPools: { batch }, awsMachines: { batch: { type: "m7g.large", spot: true } } }),
            [],
        );
    });

    const key = "workerPools: batch";
    const refused: { pool: Record<string, unknown>; on?: Record<string, unknown>; problem: string }[] = [
        {
            pool: batch,
            on: {},
            problem: `${key}: autoscaling: platform local does not support autoscaling; set a fixed count`,
        },
        {
            pool: { ...batch, count: 2 },
            problem: `${key}: count and autoscaling are mutually exclusive; keep one of them`,
        },
        {
            pool: { autoscaling: { min: 3, max: 2 } },
            problem: `${key}: autoscaling: min 3 is more than max 2`,
        },
        {
            pool: { autoscaling: { min: 0, max: 0 } },
            problem: `${key}: autoscaling: max: 0 allows no instances; use 1 or more, or remove the pool`,
        },
        {
            pool: { autoscaling: { max: 2 } },
            problem: `${key}: autoscaling: min is missing; for example {min: 2, max: 20}`,
        },
        {
            pool: { ...batch, labels: { "topology.kubernetes.io/zone": "here", "node.kubernetes.io/tier": "a" } },
            problem:
                `${key}: label topology.kubernetes.io/zone: this label is reserved by Kubernetes and cannot be set on an autoscaling pool; ` +
                "use the prefix node.kubernetes.io/ or one of your own, such as example.com/",
        },
    ];

    for (const { pool, on = aws, problem } of refused) {
        it(`is refused: ${problem}`, () => {
            assert.ok(problemsOf({ ...on, workerPools: { batch: pool } }).includes(problem), problem);
        });
    }
});
