import assert from "node:assert/strict";
import { isSettled, underTraffic } from "./change";
import type { LocalCluster, Settings } from "./cluster";
import { run } from "./command";
import { isAt, killedAt, type Moment } from "./interrupted";

/** A change during which the engine is killed. */
export interface KilledChange {
    /** The settings that each test starts from. They must undo `change`. */
    readonly before: Settings;
    readonly change: Settings;
    /** When to kill the engine, most important first. */
    readonly moments: readonly Moment[];
}

/** Selects among the ten kill points: "3" means the first three, "4-10" the rest, and "0" none. */
const wanted = process.env["E2E_KILLS"] ?? "2";
const [, from = "1", to] = /^(?:(\d+)-)?(\d+)$/.exec(wanted) ?? [];
if (wanted !== "0" && (to === undefined || Number(from) < 1 || Number(from) > Number(to))) {
    throw new Error(`E2E_KILLS: ${wanted} is neither a number of kills nor a range of them, such as 4-10`);
}

/** How often a scenario without a list of moments repeats its kill. */
export const killCount = process.env["E2E_KILLS"] === undefined ? 1 : Number(to) - Number(from) + 1;

/** Defines one test per moment: the engine is killed, the next update completes the change, and the API stays up. */
export function survivesKills(
    cluster: LocalCluster,
    { before: settings, change, moments }: KilledChange,
    hasCome: () => Promise<void>,
): void {
    beforeEach(() => cluster.ensure(settings));

    for (const [step, milliseconds] of moments.slice(Number(from) - 1, Number(to))) {
        it(`is completed by the next up when the engine was killed ${milliseconds} ms into ${step}`, async () => {
            await underTraffic(cluster.api, 5, async () => {
                cluster.configure(change);
                await killedAt(cluster, [step, milliseconds]);
                await cluster.start().succeeds();
            });

            await isSettled(cluster);
            await hasCome();
        });
    }
}

/** A change during which a machine is permanently lost. */
export interface LossyChange extends Omit<KilledChange, "moments"> {
    readonly machine: string;
    readonly moment: Moment;
    /** Flags that tell the next update about the lost machine. */
    readonly flags: readonly string[];
}

/** Defines a test: the machine is lost at `moment`, the next update completes the change, and the API stays up. */
export function survivesLoss(
    cluster: LocalCluster,
    { before: settings, change, machine, moment, flags }: LossyChange,
    hasCome: () => Promise<void>,
): void {
    before(() => cluster.ensure(settings));

    it("recovers with the next up, and the API stays available", async () => {
        await underTraffic(cluster.api, 5, async () => {
            cluster.configure(change);
            const update = cluster.start();
            await isAt(update, moment);
            assert.ok(cluster.enginePid(), `the update ended before ${machine} could be killed`);
            await run("docker", ["kill", cluster.container(machine)]);
            await update.finished;
            await cluster.start(...flags).succeeds();
        });

        await isSettled(cluster);
        await hasCome();
    }).timeout(3_000_000);
}
