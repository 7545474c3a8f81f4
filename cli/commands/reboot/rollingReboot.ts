import type { Described, DescribedMachine } from "../../stack/described";
import type { Result } from "../../health/result";
import type { MachineReport } from "../../health/report";
import { reportOf, type Observation } from "../../health/observation";
import { etcdObstacles, isInProgress, obstacles, queueOf } from "./plan";

/** The steps of one machine's reboot, in order. "request" only creates the file /run/reboot-required. */
export type Action = "request" | "drain" | "reboot" | "uncordon";

export interface Rebootable {
    readonly described: Described;
    look(): Promise<Observation>;
    ask(machine: DescribedMachine): Promise<Result<MachineReport>>;
    act(action: Action, machine: DescribedMachine): Promise<unknown>;
    say(line: string): void;
    /** Polls `missing`, which lists unmet conditions, until the list is empty. On timeout, throws with the list. */
    waitFor(what: string, missing: () => Promise<readonly string[]>): Promise<void>;
}

/**
 * Reboots the machines one at a time, checking before each reboot that all other machines are healthy. Returns how many
 * were rebooted.
 */
export async function rollingReboot(cluster: Rebootable, named: readonly string[] | "all"): Promise<number> {
    const { described } = cluster;
    const seen = await cluster.look();
    const queue = queueOf(described, seen, named);
    const waiting = queue.filter(({ name }) => !isInProgress(seen, name));
    const found = obstacles(described, seen);
    if (waiting.length === queue.length && found.length > 0) {
        throw new Error(
            ["nothing was rebooted, since the cluster is not healthy; see npm run status", ...found].join("\n  "),
        );
    }
    // Mark each queued machine as needing a reboot. If this run is interrupted, `npm run reboot` without arguments then
    // reboots the remaining ones.
    for (const machine of waiting) {
        await cluster.act("request", machine);
    }
    for (const [index, machine] of queue.entries()) {
        const { name } = machine;
        cluster.say(`rebooting ${name} (${index + 1} of ${queue.length})`);
        const isInterrupted = !waiting.includes(machine);
        if (isInterrupted) {
            await waitAndUncordon(cluster, machine, false);
        }
        if (!isInterrupted || reportOf(await cluster.look(), name)?.needsReboot) {
            await cluster.act("drain", machine);
            if (described.etcdMembers.includes(name)) {
                // Check etcd again, because a member may have failed during the drain, which can take minutes.
                await cluster.waitFor("all members of etcd", async () =>
                    etcdObstacles(described, await cluster.look()),
                );
            }
            await cluster.act("reboot", machine);
            await waitAndUncordon(cluster, machine, true);
        }
    }
    return queue.length;
}

/**
 * Waits for the machine to come back up, uncordons it, then waits for a healthy cluster. Uncordoning must come before
 * the health check: if this is the only node that can run CoreDNS, the cluster is unhealthy until then.
 */
async function waitAndUncordon(cluster: Rebootable, machine: DescribedMachine, mustBeRebooted: boolean): Promise<void> {
    await cluster.waitFor(`${machine.name} to finish rebooting`, async () => {
        const learnt = await cluster.ask(machine);
        if ("problem" in learnt) {
            return [learnt.problem];
        }
        const { needsReboot, services } = learnt.value;
        return mustBeRebooted && needsReboot
            ? ["the reboot has not started"]
            : services.filter(({ state }) => state !== "active").map(({ name }) => `${name} is not running`);
    });
    await cluster.act("uncordon", machine);
    await cluster.waitFor("the cluster to be healthy", async () => obstacles(cluster.described, await cluster.look()));
}
