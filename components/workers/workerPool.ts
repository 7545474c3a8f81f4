import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { resolveKnown, resolveOutputs } from "../../base/resolveOutputs";
import { withoutDependencies } from "../../base/withoutDependencies";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { Pool } from "../../config/pools";
import { ProgramStep } from "../machine/programStep";
import { hasRun } from "../machine/receipts";
import type { RemoteScript } from "../machine/remoteScript";
import type { NodeArgs, NodeContext } from "../node/context";
import { describePool } from "../node/description";
import type { JoinArgs } from "../node/node";
import * as steps from "../node/stepList";
import { withProgress } from "./progress";
import { formatChecksums, type WorkerChecksums } from "./checksums";
import { Rollout, type RolloutWorker } from "./rollout";
import { logProgress, Worker, type WorkerRuntime } from "./worker";
import { checksumsOf } from "./workerScripts";

export interface WorkerPoolArgs extends WorkerRuntime {
    readonly config: ClusterConfig;
    readonly pool: Pool;
    readonly nodes: readonly NodeArgs[];
    readonly context: NodeContext;
}

/**
 * The IDs of the Pulumi resources that run prepare.sh and join.sh on a worker. The rolling update reconfigures the
 * worker when either ID changes, as it does for a new machine.
 */
interface CommandIds {
    readonly prepare: string;
    readonly join: string;
}

/** The workers of one pool, and the rolling update that reconfigures them (ADR 32). */
export class WorkerPool extends pulumi.ComponentResource {
    readonly workers: readonly Worker[];
    /** The resource that runs `kubeadm join` on each worker, by worker name. Empty until `join()` is called. */
    readonly joins = new Map<string, RemoteScript>();

    constructor(
        private readonly name: string,
        private readonly args: WorkerPoolArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        // Never change this type token, which is part of the URNs of all child resources. Pulumi would delete the
        // resources with the old URNs, and that removes the workers from the cluster.
        super("kubeadm:index:Node", `${name}-pool`, describePool(args.pool, args.config, args.context), opts);
        this.workers = args.nodes.map((node) => new Worker(node, args, this));
    }

    /**
     * Declares the resources that join the workers, and returns the pool's rollout resource. Once the rollout has
     * finished, all workers are Ready.
     */
    join({ settlesAfter, ...args }: JoinArgs): ProgramStep {
        const ids = Promise.all(
            this.workers.map((worker) => {
                const step = worker.join(args);
                this.joins.set(worker.args.machine.name, step);
                return idsAfterJoin(worker, step);
            }),
        );
        const checksums = withoutDependencies(checksumsByName(this.args.nodes));
        const rollout = new ProgramStep(
            `${this.name}-${steps.rollout.name}`,
            {
                server: this.args.server,
                stdin: checksums.apply((all) => formatChecksums(new Map(Object.entries(all)))),
                // Wait for the joins through `ids`. With `dependsOn`, one failed join would skip the whole rollout.
                // Keep the trigger's format, NAME + 8 hex digits: `npm run review` ignores such suffixes, which can
                // differ between previews.
                triggers: [pulumi.output(ids).apply((all) => `${this.name}-rollout${checksum(all).slice(0, 8)}`)],
                run: async (signal) => {
                    await this.rollOut(await ids, await resolveKnown(checksums), signal);
                    return "";
                },
            },
            { parent: this, dependsOn: [...settlesAfter], replaceOnChanges: ["stdin"], deleteBeforeReplace: true },
        );
        this.registerOutputs();
        return rollout;
    }

    private rollOut(
        allIds: readonly (CommandIds | undefined)[],
        checksums: Readonly<Record<string, WorkerChecksums>>,
        signal: AbortSignal,
    ): Promise<void> {
        const { pool, context, knownNodes, slots } = this.args;
        const workers = this.workers.map((scripts, index): RolloutWorker => {
            const { name } = scripts.args.machine;
            const [ids, own] = [allIds[index], checksums[name]];
            const desired = ids &&
                own && {
                    join: checksum(ids.join),
                    machine: checksum([ids.prepare, own.machine]),
                    node: own.node,
                };
            return { name, desired, isKnown: knownNodes.includes(name), scripts };
        });
        const log = (line: string): void => {
            logProgress(line, this);
        };
        return withProgress(pool.name, context, signal, (progress) =>
            new Rollout({ ...progress, workers, maxUnavailable: pool.maxUnavailable, slots, log }).run(),
        );
    }
}

/**
 * Waits for a worker to join, then returns the IDs of the Pulumi resources that ran prepare.sh and join.sh. Returns
 * undefined if the join failed or was skipped. In a preview, the IDs may be unknown.
 */
async function idsAfterJoin(worker: Worker, join: RemoteScript): Promise<CommandIds | undefined> {
    if (!pulumi.runtime.isDryRun()) {
        if (!(await hasRun(join))) {
            return undefined;
        }
        await worker.labelIfNew();
    }
    return (await resolveOutputs({ prepare: worker.prepared.id, join: join.id })) as CommandIds;
}

/** The checksums of each worker's steps, by worker name. */
function checksumsByName(nodes: readonly NodeArgs[]): Record<string, pulumi.Output<WorkerChecksums>> {
    const bySettings = new Map<string, pulumi.Output<WorkerChecksums>>();
    return Object.fromEntries(
        nodes.map((node) => {
            const settings = JSON.stringify([node.labels, node.taints, node.kubeletExtraArgs]);
            const checksums = bySettings.get(settings) ?? checksumsOf(node);
            bySettings.set(settings, checksums);
            return [node.machine.name, checksums];
        }),
    );
}

function checksum(value: unknown): string {
    return createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 12);
}
