import assert from "node:assert/strict";
import type { EngineEvent, Stack } from "@pulumi/pulumi/automation";
import program from "../../index";
import { snapshot, snapshotFile } from "../support/snapshot";
import { AwsStacks } from "./support/awsStacks";
import { requireEngine } from "./support/requireEngine";

/** Whether a step belongs to this node, or is the DNS check that runs after a node joins or leaves. */
function isAbout(step: string, node: string): boolean {
    return step.includes(node) || / Command \S+-dns$/.test(step);
}

const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];

describe("a cluster on platform aws under the real engine, with a stand-in for AWS and its machines", () => {
    let stacks: AwsStacks;
    let stack: Stack;

    before(async function () {
        requireEngine(this);
        stacks = new AwsStacks(["aws", "command"]);
        stack = await stacks.make("surge", "staging", program);
        await set("workerNodes", "1");
        await stack.up();
    });

    after(() => {
        stacks.remove();
    });

    it("changes nothing in a second update", async () => {
        await stack.up({ expectNoChanges: true });
    });

    it("previews a control plane's replacement as create-before-delete, with no steps for other nodes @ci", async () => {
        await set("replace", ["control-plane-1"]);
        const steps = await previewed();

        assert.deepEqual(
            steps.filter((step) => !isAbout(step, "control-plane-1")),
            [
                "update Stash surge-state-claim",
                "update Stash surge-state-revision",
                "update Command surge-state-record",
            ],
        );
        assert.deepEqual(
            steps.filter((step) => step.endsWith(" Instance machines-control-plane-1")),
            ["create-replacement", "replace", "delete-replaced"].map((op) => `${op} Instance machines-control-plane-1`),
        );
    });

    it("joins the new control plane before evicting the old one, and deletes the old machine last @ci", async () => {
        const log = await stacks.up(stack);

        assert.deepEqual(
            log.filter((line) => !isAbout(line, "control-plane-1")),
            [],
        );
        inOrder(log, [
            "make Instance machines-control-plane-1",
            "make TargetGroupAttachment machines-api-control-plane-1",
            "make Command control-plane-1-admit",
            "make Command control-plane-1-join",
            "make Command control-plane-1-membership",
            "end Command control-plane-1-admit",
            "end TargetGroupAttachment machines-api-control-plane-1",
            "end Instance machines-control-plane-1",
        ]);
        await stack.up({ expectNoChanges: true });
    });

    it("joins all new nodes before evicting any old one when all nodes are replaced", async () => {
        // The stand-in does not tell the engine that the type changed, so a new image forces the replacement.
        stacks.publish("ami-2");
        await set("awsMachines", { "control-plane": { type: "m7g.large" }, worker: { type: "m7g.large" } });

        const log = await stacks.up(stack);

        const made = nodes.map((name) =>
            at(log, `make Command ${name === "worker-1" ? "worker-rollout" : `${name}-membership`}`),
        );
        const evicted = nodes.map((name) => at(log, `end Command ${name}-admit`));
        const ended = nodes.map((name) => at(log, `end Instance machines-${name}`));
        assert.ok(Math.max(...made) < Math.min(...evicted));
        assert.ok(Math.max(...evicted) < Math.min(...ended));
    });

    it("resumes after being killed during a join, and evicts old nodes only once the new ones have joined", async () => {
        await set("replace", ["control-plane-2", "worker-1"]);
        const before = await stacks.upAndKill(stack, "make Command control-plane-2-join");

        const log = await stacks.up(stack);

        assert.ok(before.includes("make Instance machines-control-plane-2"));
        assert.deepEqual([...before, ...log].filter((line) => line.startsWith("make Instance")).sort(), [
            "make Instance machines-control-plane-2",
            "make Instance machines-worker-1",
        ]);
        inOrder(log, [
            "make Command control-plane-2-join",
            "make Command control-plane-2-membership",
            "end Command control-plane-2-admit",
            "end Instance machines-control-plane-2",
        ]);
        inOrder([...before, ...log], ["make Command worker-rollout", "end Command worker-1-admit"]);
        assert.deepEqual(evictionsIn(before), []);
        await stack.up({ expectNoChanges: true });
    });

    it("resumes after being killed during an eviction", async () => {
        await set("replace", ["control-plane-3"]);
        const log = await stacks.upAndKill(stack, "end Command control-plane-3-admit");

        assert.ok(log.includes("make Command control-plane-3-membership"));
        // The update that admitted the new machine was interrupted, so `admit` checks whether it has joined.
        assert.deepEqual(
            (await stacks.up(stack)).filter((line) => /Instance|-admit$/.test(line)),
            [
                "change Command control-plane-3-admit",
                "end Command control-plane-3-admit",
                "end Instance machines-control-plane-3",
            ],
        );
    });

    it("evicts both the old and the half-joined node when an interrupted replacement is reverted", async () => {
        await set("replace", ["control-plane-1"]);
        await stacks.upAndKill(stack, "make Command control-plane-1-join");
        await set("replace", []);

        const log = await stacks.up(stack);

        inOrder(log, [
            "make Instance machines-control-plane-1",
            "make Command control-plane-1-membership",
            "end Command control-plane-1-admit",
            "end Instance machines-control-plane-1",
        ]);
        for (const line of ["end Command control-plane-1-admit", "end Instance machines-control-plane-1"]) {
            assert.equal(log.filter((each) => each === line).length, 2, line);
        }
        await stack.up({ expectNoChanges: true });
    });

    it("deletes each machine before a restore recreates it, even after an interrupted replacement, and evicts no node", async () => {
        await set("replace", ["control-plane-1"]);
        await stacks.upAndKill(stack, "make Command control-plane-1-join");
        await set("restoreFrom", snapshotFile(snapshot()));

        const log = await stacks.up(stack);

        const made = nodes.map((name) => at(log, `make Instance machines-${name}`));
        const ended = nodes.map((name) => log.lastIndexOf(`end Instance machines-${name}`));
        assert.equal(log.filter((line) => line === "end Instance machines-control-plane-1").length, 2);
        assert.ok(!ended.includes(-1), "a machine was not deleted");
        assert.equal(
            nodes.every((_, index) => (ended[index] ?? 0) < (made[index] ?? 0)),
            true,
        );
        assert.ok(Math.max(...ended) < at(log, "make Command surge-init"));
        assert.deepEqual(evictionsIn(log), []);
        await stack.up({ expectNoChanges: true });
    });

    for (const moment of [
        "end Command control-plane-2-join",
        "make Instance machines-worker-1",
        "make Command surge-init",
        "make Command control-plane-3-join",
    ]) {
        it(`evicts no node when it resumes a restore that was killed at: ${moment}`, async () => {
            await set("restoreFrom", snapshotFile(snapshot()));
            const before = await stacks.upAndKill(stack, moment);

            const log = await stacks.up(stack);

            assert.deepEqual(evictionsIn([...before, ...log]), []);
            // A resource created just before the kill is missing from the state, and is created again.
            assert.deepEqual(
                [...new Set([...before, ...log])].filter((line) => line.startsWith("make Instance")).sort(),
                nodes.map((name) => `make Instance machines-${name}`),
            );
            await stack.up({ expectNoChanges: true });
        });
    }

    it("evicts replaced nodes again after a restore", async () => {
        await set("replace", ["worker-1"]);

        assert.deepEqual(evictionsIn(await stacks.up(stack)), ["end Command worker-1-admit"]);
    });

    describe("with external etcd", () => {
        before(async () => {
            stack = await stacks.make("etcd", "staging", program);
            await set("etcd", "external");
            await set("etcdNodes", "3");
            await set("controlPlaneNodes", "1");
            await set("workerNodes", "0");
            await stack.up();
        });

        it("deletes a member before it creates the replacement, and changes no other machine", async () => {
            await set("replace", ["etcd-1", "etcd-2"]);

            const log = await stacks.up(stack);

            for (const member of ["etcd-1", "etcd-2"]) {
                inOrder(log, [
                    `end Command ${member}-admit`,
                    `end Instance machines-${member}`,
                    `make Instance machines-${member}`,
                    `make Command ${member}-join`,
                ]);
            }
            assert.deepEqual(
                log.filter((line) => line.includes(" NetworkInterface ") || !/ (machines-)?etcd-[12]\b/.test(line)),
                [],
            );
            await stack.up({ expectNoChanges: true });
        });

        it("replaces the bastion before it removes a member through it", async () => {
            await set("replace", ["bastion", "etcd-3"]);

            const log = await stacks.up(stack);

            inOrder(log, ["make EipAssociation machines-bastion", "end Command etcd-3-admit"]);
            assert.deepEqual(
                log.filter((line) => line.startsWith("end Instance")),
                ["end Instance machines-bastion", "end Instance machines-etcd-3"],
            );
        });
    });

    function set(key: string, value: unknown): Promise<void> {
        const text = typeof value === "string" ? value : JSON.stringify(value);
        return stack.setConfig(`pulumi-kubeadm:${key}`, { value: text });
    }

    /** Steps that a preview shows: "create-replacement Instance machines-control-plane-1". */
    async function previewed(): Promise<string[]> {
        const steps: string[] = [];
        const onEvent = ({ resourcePreEvent: event }: EngineEvent): void => {
            const { op, urn, type } = event?.metadata ?? { op: "same", urn: "", type: "" };
            if (op !== "same" && type !== "pulumi:pulumi:Stack") {
                steps.push(`${op} ${type.split(":").at(-1) ?? ""} ${urn.split("::").at(-1) ?? ""}`);
            }
        };
        await stack.preview({ onEvent });
        return steps;
    }
});

function inOrder(log: readonly string[], lines: readonly string[]): void {
    const found = lines.map((line) => at(log, line));
    assert.deepEqual(
        found,
        [...found].sort((one, other) => one - other),
        log.join("\n"),
    );
}

function evictionsIn(log: readonly string[]): string[] {
    return log.filter((line) => /^end Command .*-admit$/.test(line));
}

/** The index of a line in a log. Fails if the line is missing. */
function at(log: readonly string[], line: string): number {
    const index = log.indexOf(line);
    assert.notEqual(index, -1, `${line} is not in:\n${log.join("\n")}`);
    return index;
}
