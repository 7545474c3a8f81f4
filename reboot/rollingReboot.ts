import type { Described, DescribedMachine } from "../status/described";
import type { Learnt } from "../status/learnt";
import type { MachineReport } from "../status/report";
import { reportOf, type Seen } from "../status/seen";
import { etcdObstacles, isBegun, obstacles, queueOf } from "./plan";

/** What is done to a machine, in this order. */
export type Action = "request" | "drain" | "reboot" | "uncordon";

/** A cluster as far as its machines are rebooted. */
export interface Rebootable {
    readonly described: Described;
    look(): Promise<Seen>;
    ask(machine: DescribedMachine): Promise<Learnt<MachineReport>>;
    act(action: Action, machine: DescribedMachine): Promise<unknown>;
    say(line: string): void;
    /** Asks until nothing is missing. Throws with what is, when its time is over. */
    waitFor(what: string, missing: () => Promise<readonly string[]>): Promise<void>;
}

/** Reboots one machine after another, each while all others are healthy. Gives how many. */
export async function rollingReboot(cluster: Rebootable, named: readonly string[] | "all"): Promise<number> {
    const { described } = cluster;
    const seen = await cluster.look();
    const queue = queueOf(described, seen, named);
    const waiting = queue.filter(({ name }) => !isBegun(seen, name));
    const found = obstacles(described, seen);
    if (waiting.length === queue.length && found.length > 0) {
        throw new Error(
            ["nothing was rebooted, since the cluster is not healthy; see npm run status", ...found].join("\n  "),
        );
    }
    // The machines keep the list, so that a run without names goes on with it.
    for (const machine of waiting) {
        await cluster.act("request", machine);
    }
    for (const [index, machine] of queue.entries()) {
        const { name } = machine;
        cluster.say(`rebooting ${name} (${index + 1} of ${queue.length})`);
        const isInterrupted = !waiting.includes(machine);
        if (isInterrupted) {
            await comeBack(cluster, machine, false);
        }
        if (!isInterrupted || reportOf(await cluster.look(), name)?.needsReboot) {
            await cluster.act("drain", machine);
            if (described.etcdMembers.includes(name)) {
                // A drain may take minutes.
                await cluster.waitFor("all members of etcd", async () =>
                    etcdObstacles(described, await cluster.look()),
                );
            }
            await cluster.act("reboot", machine);
            await comeBack(cluster, machine, true);
        }
    }
    return queue.length;
}

/** It takes pods before the cluster is asked for its health: those of its DNS may have no other node. */
async function comeBack(cluster: Rebootable, machine: DescribedMachine, mustBeRebooted: boolean): Promise<void> {
    await cluster.waitFor(`${machine.name} to be back`, async () => {
        const learnt = await cluster.ask(machine);
        if ("problem" in learnt) {
            return [learnt.problem];
        }
        const { needsReboot, services } = learnt.value;
        return mustBeRebooted && needsReboot
            ? ["it has not gone down"]
            : services.filter(({ state }) => state !== "active").map(({ name }) => `${name} does not run`);
    });
    await cluster.act("uncordon", machine);
    await cluster.waitFor("the cluster to be healthy", async () => obstacles(cluster.described, await cluster.look()));
}
