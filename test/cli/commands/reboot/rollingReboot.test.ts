import assert from "node:assert/strict";
import { type Action, type Rebootable, rollingReboot } from "../../../../cli/commands/reboot/rollingReboot";
import type { DescribedMachine } from "../../../../cli/stack/described";
import { describedCluster, healthyNodes, seenCluster } from "../../../support/seenCluster";

/** A cluster whose operations complete immediately. */
class FakeCluster implements Rebootable {
    readonly described = describedCluster();
    readonly log: string[] = [];
    readonly drained = new Map<string, string>();
    readonly dead = new Set<string>();
    readonly needy: Set<string>;
    /** Callbacks, by the log line that triggers them. */
    events: Readonly<Record<string, () => unknown>> = {};

    constructor(...needy: readonly string[]) {
        this.needy = new Set(needy);
    }

    look() {
        const machines = {
            ...Object.fromEntries([...this.needy].map((name) => [name, { needsReboot: true as const }])),
            ...Object.fromEntries([...this.dead].map((name) => [name, "no route to host"])),
        };
        const api = healthyNodes(this.described).map((node) => {
            const drainedFor = this.drained.get(node.name);
            return drainedFor === undefined ? node : { ...node, drainedFor, isSchedulable: false };
        });
        return Promise.resolve(seenCluster(this.described, { machines, api }));
    }

    async ask({ name }: DescribedMachine) {
        return (await this.look()).machines.get(name) ?? assert.fail(name);
    }

    act(action: Action, { name }: DescribedMachine) {
        const effects = {
            request: () => this.needy.add(name),
            drain: () => this.drained.set(name, "reboot"),
            reboot: () => this.needy.delete(name),
            uncordon: () => this.drained.delete(name),
        };
        effects[action]();
        this.log.push(`${action} ${name}`);
        return Promise.resolve(this.events[`${action} ${name}`]?.());
    }

    say = () => undefined;

    async waitFor(what: string, missing: () => Promise<readonly string[]>) {
        assert.deepEqual(await missing(), [], `waited for ${what}`);
    }

    get rebooted(): string[] {
        return this.log.flatMap((line) => /^reboot (.*)/.exec(line)?.[1] ?? []);
    }
}

describe("a rolling reboot", () => {
    const two = ["control-plane-2", "worker-1"];

    for (const [title, needy, named, expected] of [
        ["nothing if no machine needs a reboot", [], [], []],
        [
            "the machines that need it, except the load balancer",
            ["worker-1", "load-balancer", "control-plane-2"],
            [],
            two,
        ],
        ["only the named machines", ["worker-2"], ["worker-1", "control-plane-2"], two],
        ["all", [], "all", ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"]],
    ] as const) {
        it(`reboots ${title}`, async () => {
            const cluster = new FakeCluster(...needy);

            await rollingReboot(cluster, named);

            assert.deepEqual(
                cluster.log.slice(expected.length),
                expected.flatMap((name) => [`drain ${name}`, `reboot ${name}`, `uncordon ${name}`]),
            );
        });
    }

    for (const [title, prepare, named, expected] of [
        ["for a misspelt name", () => undefined, ["worker-1", "wroker-2"], /did you mean worker-2/],
        [
            "while a machine is down",
            ({ dead }: FakeCluster) => dead.add("control-plane-3"),
            two,
            /control-plane-3: SSH check failed/,
        ],
        [
            "during an upgrade",
            ({ drained }: FakeCluster) => drained.set("worker-2", "1.37.1"),
            two,
            /worker-2: is still drained by an unfinished npm run reboot or pulumi up/,
        ],
    ] as const) {
        it(`touches nothing ${title}`, async () => {
            const cluster = new FakeCluster();
            prepare(cluster);

            await assert.rejects(rollingReboot(cluster, named), expected);

            assert.deepEqual(cluster.log, []);
        });
    }

    for (const [line, dies] of [
        ["drain control-plane-2", "control-plane-1"],
        ["reboot control-plane-2", "control-plane-2"],
        ["uncordon control-plane-2", "worker-2"],
    ] as const) {
        it(`stops when ${dies} dies at ${line}, and reboots each machine only once when resumed`, async () => {
            const cluster = new FakeCluster();
            cluster.events = { [line]: () => cluster.dead.add(dies) };

            await assert.rejects(rollingReboot(cluster, two), /waited for/);
            assert.equal(cluster.log.at(-1), line);
            cluster.events = {};
            cluster.dead.clear();
            await rollingReboot(cluster, []);

            assert.deepEqual([cluster.rebooted, cluster.drained.size], [two, 0]);
        });
    }

    it("does not count a machine as rebooted if it never went down", async () => {
        const cluster = new FakeCluster();
        cluster.events = { "reboot worker-1": () => cluster.needy.add("worker-1") };

        await assert.rejects(rollingReboot(cluster, ["worker-1"]), /waited for worker-1 to finish rebooting/);
    });
});
