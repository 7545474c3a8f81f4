import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { asLines } from "../../../base/sharedDocuments";
import type { Step } from "../../../cli/review/preview";
import { reviewOf } from "../../../cli/review/review";
import { sentence, title } from "../../../cli/review/text";

const node = "kubeadm:index:Node";
const machine = "kubeadm:platforms:LocalMachine";
const urnOf = (type: string, name: string): string => `urn:pulumi:dev::p::${type}::${name}`;
const commandUrn = (name: string): string => urnOf(`${node}$command:remote:Command`, name);

type Inputs = Record<string, unknown>;

function step(op: string, urn: string, before: Inputs = {}, after: Inputs = {}): Step {
    const parent = urn.includes(`${node}$`) ? urnOf(node, "gpu-pool") : "";
    return {
        op,
        urn,
        oldState: op === "create" ? undefined : { parent, inputs: before },
        newState: op === "delete" ? undefined : { parent, inputs: after },
    };
}

const current = "machine=a node=a gpu-1 gpu-2\n";
const command = (op: string, name: string) => step(op, commandUrn(name));
const rollout = (stdin: string, op = "replace") => step(op, commandUrn("gpu-rollout"), { stdin: current }, { stdin });
const pool = (op: string, before: Inputs, after: Inputs) => step(op, urnOf(node, "gpu-pool"), before, after);
const kubelet = (op: string, maxPods: number) =>
    step(
        op,
        urnOf("kubeadm:index:Document", "kubelet-configuration"),
        { kubeletConfiguration: asLines("maxPods: 1\n") },
        { kubeletConfiguration: asLines(`maxPods: ${maxPods}\n`) },
    );

const former = { kubeletConfiguration: "maxPods: 1\n", nodeConfiguration: "name: a\n", labels: { a: "b" } };
/** The steps of the update from state format 2, except those that create the pool and the documents. */
const migration = [
    step("update", urnOf(node, "control-plane-1"), former, {
        nodeConfiguration: asLines("name: a\n"),
        labels: { a: "b" },
    }),
    rollout(current, "create"),
    ...["gpu-1", "gpu-2"].flatMap((name) => [
        step("delete", urnOf(node, name), former),
        step("delete", urnOf(machine, `machines-${name}`)),
        ...["prepare", "drain", "settle", "membership"].map((script) => command("delete", `${name}-${script}`)),
    ]),
];

const reconciled = "its configuration is reconciled, and services restart if needed";
const leaves = "the node is drained and leaves the cluster CANNOT BE UNDONE";

const cases: readonly (readonly [string, readonly Step[], readonly string[]])[] = [
    [
        "a new worker",
        [command("create", "gpu-3-admit"), rollout("machine=a node=a gpu-1 gpu-2 gpu-3\n")],
        ["gpu-3: joins the cluster"],
    ],
    [
        "a new worker, which joins before another one changes",
        [command("create", "gpu-3-admit"), rollout("machine=a node=b gpu-1\nmachine=a node=a gpu-2 gpu-3\n")],
        ["gpu-3: joins the cluster", "gpu-1: the configured labels and taints are applied"],
    ],
    [
        "a retried join",
        [command("update", "gpu-2-admit"), command("create", "gpu-2-join"), rollout(current)],
        ["gpu-2: joins the cluster"],
    ],
    [
        "a removed pool",
        [
            command("delete", "old-1-admit"),
            step("delete", urnOf(node, "old-pool")),
            step("delete", urnOf(machine, "machines-workers")),
        ],
        [`old-1: ${leaves}`],
    ],
    [
        "a container that a failed removal left",
        [step("delete", urnOf(`${machine}$command:local:Command`, "machines-gpu-3"))],
        [`gpu-3: ${leaves}`],
    ],
    ["the eviction of a worker that is still declared", [command("delete", "gpu-1-admit")], [`gpu-1: ${leaves}`]],
    [
        "new revisions",
        [rollout("machine=b node=a gpu-1\nmachine=a node=b gpu-2\n")],
        [`gpu-1: ${reconciled}`, "gpu-2: the configured labels and taints are applied"],
    ],
    ["unknown revisions", [rollout(pulumi.runtime.unknownValue)], [`gpu-1, gpu-2: ${reconciled}`]],
    [
        "a replaced prepare",
        [rollout(current), command("replace", "gpu-2-prepare")],
        [`gpu-2: its operating system is checked, and reconfigured where needed, ${reconciled}`],
    ],
    [
        "an unfinished rollout",
        [rollout(current)],
        ["gpu-1, gpu-2: its pool's interrupted update resumes, and the node is reconfigured if needed"],
    ],
    [
        "a shared document",
        [kubelet("update", 2)],
        ["KubeletConfiguration of control-plane-1, gpu-1, gpu-2", "-maxPods: 1", "+maxPods: 2"],
    ],
    [
        "a pool's label that one worker overrides",
        [pool("update", { labels: { a: "b" } }, { labels: { a: "c" }, nodes: { "gpu-1": { labels: { a: "b" } } } })],
        ["labels of gpu-2", "-a: b", "+a: c"],
    ],
    [
        "a worker's own flag",
        [pool("update", {}, { nodes: { "gpu-1": { kubeletExtraArgs: { v: "2" } } } })],
        ["NodeConfiguration of gpu-1", "+    - name: v", '+      value: "2"'],
    ],
    ["a new maxUnavailable", [pool("update", { maxUnavailable: 1 }, { maxUnavailable: 2 })], []],
    [
        "the migration",
        [...migration, kubelet("create", 1), pool("create", {}, { labels: { a: "b" } })],
        [`gpu-1, gpu-2: ${reconciled}`],
    ],
    ["an interrupted migration", migration, [`gpu-1, gpu-2: ${reconciled}`]],
    [
        "the migration with edits",
        [...migration, kubelet("create", 2), pool("create", {}, {}), command("delete", "gpu-3-admit")],
        [
            `gpu-1, gpu-2: ${reconciled}`,
            `gpu-3: ${leaves}`,
            "KubeletConfiguration of control-plane-1, gpu-1, gpu-2",
            "-maxPods: 1",
            "+maxPods: 2",
            "labels of gpu-1, gpu-2",
            "-a: b",
        ],
    ],
];

describe("the review of a worker pool", () => {
    const resourcePlans = Object.fromEntries(
        ["control-plane-1", "gpu-1", "gpu-2"].map((name) => [commandUrn(`${name}-admit`), { goal: {} }]),
    );

    for (const [change, steps, expected] of cases) {
        it(`names the affected nodes for ${change}`, () => {
            const { happens, documents } = reviewOf("dev", { steps, diagnostics: [], plan: { resourcePlans } });

            const diffs = documents.flatMap((each) => [title(each), ...each.diff.filter((line) => /^[+-]/.test(line))]);
            assert.deepEqual([...happens.map(sentence), ...diffs], expected);
        });
    }
});
