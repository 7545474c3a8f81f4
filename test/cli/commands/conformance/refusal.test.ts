import assert from "node:assert/strict";
import { refusalOf } from "../../../../cli/commands/conformance/refusal";
import { describedCluster } from "../../../support/seenCluster";

describe("a request for conformance", () => {
    const fixed = (...counts: [number, number]) => ({ ...describedCluster(...counts), autoscalingPools: [] });
    const usual = fixed(3, 2);
    const machines = usual.machines.map((each) => (each.name === "worker-1" ? { ...each, version: "1.1.1" } : each));
    const withTaints = (described: typeof usual, names: readonly string[], taints: string[]) => {
        const nodes = new Map(names.map((name) => [name, { labels: {}, taints }]));
        return {
            ...described,
            inventory: {
                objects: [],
                nodes,
                sysctls: {},
                serial: 1,
                digest: "d",
                claims: ["none"],
                urnOf: () => undefined,
            },
        };
    };
    const withControlPlaneTaints = (...taints: string[]) => withTaints(fixed(1, 1), ["control-plane-1"], taints);
    const controlPlanes = ["control-plane-1", "control-plane-2", "control-plane-3"];

    for (const [title, request, described, expected] of [
        ["two workers", {}, usual, /^taken$/],
        ["only control planes", {}, fixed(3, 0), /^taken$/],
        ["an auto scaling pool", {}, { ...describedCluster(1, 0), autoscalingPools: ["a"] }, /^taken$/],
        ["one worker", {}, fixed(3, 1), /needs two schedulable nodes/],
        ["one worker and an untainted control plane", {}, withControlPlaneTaints(), /^taken$/],
        ["one worker and a PreferNoSchedule taint", {}, withControlPlaneTaints("a:PreferNoSchedule"), /^taken$/],
        ["one worker and a NoSchedule taint", {}, withControlPlaneTaints("a:NoSchedule"), /needs two schedulable/],
        ["two workers, one of them tainted", {}, withTaints(usual, ["worker-1"], ["a:NoExecute"]), /has 1;/],
        ["only tainted control planes", {}, withTaints(fixed(3, 0), controlPlanes, ["a:NoSchedule"]), /has 0;/],
        ["an unfinished upgrade", {}, { ...usual, machines }, /different versions/],
        ["no --yes", { yes: false }, usual, /add --yes/],
        ["--parallel 0", { parallel: "0" }, usual, /--parallel is "0"; it must be/],
        ["both --whole and --only", { whole: true, only: "DNS" }, usual, /cannot be combined with --only/],
    ] as const) {
        it(`is validated with ${title}`, () => {
            assert.match(
                refusalOf({ parallel: "4", whole: false, yes: true, ...request }, described) ?? "taken",
                expected,
            );
        });
    }
});
