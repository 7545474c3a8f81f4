import pLimit, { type LimitFunction } from "p-limit";
import { messageOf } from "../../config/values/readers";
import { type Action, actionFor, disrupted, pending, type WorkerRecord } from "./rolloutPlan";
import type { Worker } from "./worker";

export interface RolloutWorker {
    readonly name: string;
    /** Checksums of the worker's desired scripts and settings. Undefined if the worker has not joined the cluster. */
    readonly desired: WorkerRecord | undefined;
    readonly isKnown: boolean;
    readonly scripts: Pick<Worker, "prepare" | "reconfigure" | "finish">;
}

/** The progress of a pool's rollout, as stored in the ConfigMap pulumi-kubeadm-rollout. */
export interface Progress {
    readonly records: ReadonlyMap<string, WorkerRecord>;
    /** Saves workers' progress to the rollout ConfigMap, by worker name. A null value deletes that worker's entry. */
    readonly save: (changes: Readonly<Record<string, WorkerRecord | null>>) => Promise<void>;
    /** Fires when `pulumi up` ends, or when the SSH connection that holds the rollout lock is lost. */
    readonly signal: AbortSignal;
}

export interface RolloutArgs extends Progress {
    readonly workers: readonly RolloutWorker[];
    readonly maxUnavailable: number;
    readonly slots: LimitFunction;
    readonly log: (line: string) => void;
}

interface Task extends RolloutWorker {
    readonly desired: WorkerRecord;
    readonly action: Action;
}

/** A rolling update of one pool. It skips workers that already have the current scripts and settings. */
export class Rollout {
    private readonly tasks: readonly Task[];
    private readonly done = new Set<string>();
    private readonly failures = new Map<string, string>();

    constructor(private readonly args: RolloutArgs) {
        this.tasks = args.workers.flatMap(({ desired, ...worker }) => {
            if (desired === undefined) {
                this.failures.set(worker.name, "skipped, because this worker did not join the cluster");
                return [];
            }
            const action = actionFor(desired, args.records.get(worker.name), worker.isKnown);
            return action === "none" ? [] : [{ ...worker, desired, action }];
        });
    }

    /** Runs the rollout. If any workers fail, throws one error that reports them all. */
    async run(): Promise<void> {
        const { signal, maxUnavailable } = this.args;
        const apply = (task: Task): Promise<void> => this.attempt(task, () => this.apply(task));
        await this.recordStart();
        // First do the work that disrupts no pods: configure newly joined workers, set labels, and download software. A
        // failure on one worker does not stop this work on the others.
        await Promise.all([
            ...this.needing("add").map(apply),
            pLimit(maxUnavailable).map(this.needing("label"), apply),
            ...this.needing("resume", "update").map((task) => this.attempt(task, () => task.scripts.prepare(signal))),
        ]);
        await this.disruptInTurn();
        signal.throwIfAborted();
        if (this.failures.size > 0) {
            throw new Error(this.report());
        }
    }

    private async recordStart(): Promise<void> {
        const { records, workers, save } = this.args;
        const removed = [...records.keys()].filter((name) => !workers.some((worker) => worker.name === name));
        const changes = [
            ...removed.map((name) => [name, null] as const),
            ...this.needing("label").map(({ name, desired }) => [name, { ...desired, node: pending }] as const),
            ...this.needing("update").map(({ name, desired }) => [name, { ...desired, machine: pending }] as const),
        ];
        if (changes.length > 0) {
            await save(Object.fromEntries<WorkerRecord | null>(changes));
        }
    }

    /**
     * Updates the workers, at most `maxUnavailable` at a time. Workers with an unfinished update go first. Stops at the
     * first failure, because the same change would probably break the other workers too.
     */
    private async disruptInTurn(): Promise<void> {
        const hasFailed = ({ name }: Task): boolean => this.failures.has(name);
        const room = this.args.maxUnavailable - this.needing("resume").filter(hasFailed).length;
        const queue = room > 0 ? this.needing("resume", "update") : this.needing("resume");
        const prepared = queue.filter((task) => !hasFailed(task));
        await pLimit(Math.max(room, 1)).map(prepared, (task) =>
            this.attempt(task, async () => {
                if (!prepared.some(hasFailed)) {
                    await this.args.save({ [task.name]: { ...task.desired, machine: disrupted } });
                    await this.apply(task);
                }
            }),
        );
    }

    private async apply({ name, desired, action, scripts }: Task): Promise<void> {
        const { save, signal, log } = this.args;
        log(`${name}: updating`);
        if (action === "add") {
            await scripts.prepare(signal);
        }
        if (action !== "label") {
            await scripts.reconfigure(signal);
        }
        await scripts.finish(signal);
        await save({ [name]: desired });
        this.done.add(name);
        log(`${name}: up to date (${this.done.size} of ${this.tasks.length})`);
    }

    private attempt({ name }: Task, work: () => Promise<void>): Promise<void> {
        const { slots, signal, log } = this.args;
        return slots(async () => {
            try {
                signal.throwIfAborted();
                await work();
            } catch (error) {
                this.failures.set(name, messageOf(error));
                if (!signal.aborted) {
                    log(`${name}: failed`);
                }
            }
        });
    }

    private needing(...actions: readonly Action[]): Task[] {
        return actions.flatMap((action) => this.tasks.filter((task) => task.action === action));
    }

    private report(): string {
        const { failures, done, tasks } = this;
        const waiting = tasks.map(({ name }) => name).filter((name) => !done.has(name) && !failures.has(name));
        const summary = [
            `${done.size} updated`,
            `failed: ${[...failures.keys()].join(", ")}`,
            ...(waiting.length === 0 ? [] : [`not started: ${waiting.join(", ")}`]),
        ];
        return [...[...failures].map(([name, message]) => `${name}:\n${message}\n`), summary.join("; ")].join("\n");
    }
}
