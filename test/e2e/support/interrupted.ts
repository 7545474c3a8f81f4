import assert from "node:assert/strict";
import type { EngineRun, LocalCluster } from "./cluster";
import { pause, waitFor } from "./command";
import { killTree } from "./processes";

/** A point in an update: a step ("op name" or "rollout WORKER") and the milliseconds since it began. */
export type Moment = readonly [string, number];

/** Starts an update and kills its engine at `moment`. */
export async function killedAt(cluster: LocalCluster, moment: Moment, ...flags: readonly string[]): Promise<void> {
    await killed(cluster, moment, () => Promise.resolve(), ...flags);
}

/** Like `killedAt`, but runs `doFirst` just before the kill. */
export async function killed(
    cluster: LocalCluster,
    [step, milliseconds]: Moment,
    doFirst: () => Promise<unknown>,
    ...flags: readonly string[]
): Promise<void> {
    const update = cluster.start(...flags);
    await isAt(update, [step, milliseconds]);
    await doFirst();
    const pid = cluster.enginePid();
    assert.ok(pid, `the update was over before it was ${milliseconds} ms into ${step}`);
    killTree(pid);
    await update.fails();
}

/** Waits until an update reaches the given moment or finishes. */
export async function isAt(update: EngineRun, [step, milliseconds]: Moment): Promise<void> {
    const begun = (): string[] => [
        ...update.events.steps().map(({ op, name }) => `${op} ${name}`),
        ...update.events.rolledOut().map((worker) => `rollout ${worker}`),
    ];
    let isOver = false;
    void update.finished.then(() => (isOver = true));
    await waitFor(`the step ${step} to begin`, 900, () => (isOver || begun().includes(step) ? true : undefined));
    await pause(milliseconds);
}
