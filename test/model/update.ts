/* One `pulumi up`: the real safeguards, then simulated steps. It asserts the invariants about data and `facts`. */
import assert from "node:assert/strict";
import { ProblemsError } from "../../base/problems";
import { beginUpdate } from "../../components/changes/beginUpdate";
import { type ClusterFacts, knownNodes } from "../../components/changes/clusterFacts";
import { configDigest } from "../../components/changes/configDigest";
import { type Approval, approve, firstApproval } from "../../components/changes/safeguards";
import { isReceiptFor } from "../../components/machine/receipts";
import { type Change, changeOf, savedStateOf } from "./plan";
import type { SimulatedCluster, StackFile, State } from "./world";

/** `fail` is a failure with `--continue-on-error`. A failure without that flag leaves the same as `kill`. */
export interface Fault {
    readonly kind: "kill" | "fail" | "exclude";
    readonly at: number;
}

interface Step {
    /** Returns false if the step fails. */
    readonly run: () => boolean;
    readonly needsApi?: true;
    /** Whether the later steps can run without it. */
    readonly isOptional?: true;
}

export class SimulatedUpdate {
    /** The refusal or error; empty once the update has finished. */
    outcome = "interrupted";
    /** The facts that the update has recorded, if it changed the cluster. */
    private recorded: ClusterFacts | undefined;
    private count = 0;

    constructor(
        private readonly cluster: SimulatedCluster,
        private readonly state: State,
        private readonly file: StackFile,
        private readonly fault?: Fault,
    ) {}

    /** Yields wherever another update can get in between. */
    async *run(): AsyncGenerator<void> {
        const { cluster, state } = this;
        try {
            const change = changeOf(this.file, state);
            const { before } = change;
            const update = before && { ...change, before, state: savedStateOf(state), last: {} };
            const link = cluster.linkFor(state);
            const approval = update === undefined ? firstApproval() : await approve(update, link);
            if (approval.attempt !== state.attempt) {
                state.attempt = { ...approval.attempt, claim: `${approval.serial}-${++cluster.counter}` };
            }
            yield;
            if (this.nextFault() !== "kill") {
                await (update && beginUpdate(update, approval, state.attempt.claim, link));
                yield* this.apply(change, approval);
            }
        } catch (error) {
            if (!(error instanceof ProblemsError)) {
                throw error;
            }
            this.outcome = error.message;
        }
    }

    /** Invariant: `facts` never claims what the cluster lacks. */
    assertFacts(): void {
        const facts = this.recorded;
        for (const name of facts === undefined ? [] : knownNodes(facts)) {
            const { machine, settings } = this.cluster.nodes.get(name) ?? {};
            assert.deepEqual({ machine, settings }, facts && desiredNode(name, facts), `facts are wrong about ${name}`);
        }
    }

    private nextFault(): Fault["kind"] | undefined {
        return this.count++ === this.fault?.at ? this.fault.kind : undefined;
    }

    private *apply(change: Change, approval: Approval): Generator<void> {
        const { cluster, state } = this;
        const isChange = change.before === undefined || approval.live !== undefined;
        let [hasFailed, isWhole] = [false, true];
        state.rotation = change.rotation;
        for (const step of [...this.nodeSteps(change), ...(isChange ? this.recordSteps(change, approval) : [])]) {
            yield;
            const fault = this.nextFault();
            if (fault === "kill") {
                return;
            }
            const isExcluded = fault === "exclude" && step.isOptional === true;
            const lacksApi = step.needsApi === true && cluster.health !== "running";
            hasFailed ||= fault === "fail" || (!isExcluded && (lacksApi || !step.run()));
            // The oldest SDK that we allow echoes the inputs of a step that failed, and of those that waited for it.
            const receipt = hasFailed ? { stdin: "new" } : { stdin: isExcluded ? "old" : "new", stdout: "" };
            isWhole &&= isReceiptFor({ stdin: "new" }, receipt);
        }
        const removed = Object.keys(state.nodes).filter((name) => !knownNodes(change.after).includes(name));
        for (const name of hasFailed ? [] : removed) {
            this.releaseVolume("remove", name, change);
        }
        if (isWhole) {
            this.complete(change, approval);
            this.recorded = isChange ? state.facts : undefined;
        }
        // Pulumi deletes resources after it has stored the outputs.
        if (!hasFailed && this.nextFault() === undefined) {
            removed.forEach((name) => cluster.nodes.delete(name));
            state.nodes = Object.fromEntries(Object.entries(state.nodes).filter(([name]) => !removed.includes(name)));
            this.outcome = isWhole ? "" : "interrupted";
        }
    }

    private nodeSteps(change: Change): Step[] {
        const { cluster, state } = this;
        const { before, after } = change;
        const isRestore = before?.restore.origin !== after.restore.origin;
        const names = knownNodes(after);
        const differ = (field: "machine" | "settings"): string[] =>
            names.filter((name) => state.nodes[name]?.[field] !== desiredNode(name, after)[field]);
        const isInitialized = state.origin === after.restore.origin;
        const reset = (name: string): Step => ({
            ...(isInitialized && { needsApi: true }),
            run: () => {
                if (isInitialized) {
                    this.releaseVolume("replace", name, change);
                } else {
                    this.discardEtcd(change);
                }
                cluster.nodes.delete(name);
                return this.store(name, undefined);
            },
        });
        const init = (): boolean => {
            state.origin = isRestore ? after.restore.origin : undefined;
            cluster.health = isRestore ? "running" : cluster.health;
            cluster.record = { claim: state.attempt?.claim ?? "" };
            return isRestore;
        };
        const configure = (name: string): boolean => {
            const node = desiredNode(name, after);
            cluster.nodes.set(name, { ...cluster.nodes.get(name), ...node });
            return this.store(name, node);
        };
        const joining = differ("machine");
        const changing = differ("settings").filter((name) => !joining.includes(name));
        return [
            ...joining.map(reset),
            ...(isInitialized ? [] : [{ run: init }]),
            ...joining.map((name): Step => ({ run: () => configure(name), needsApi: true })),
            ...changing.map((name): Step => ({ run: () => configure(name), needsApi: true, isOptional: true })),
        ];
    }

    private store(name: string, node: State["nodes"][string]): true {
        this.state.nodes = { ...this.state.nodes, [name]: node };
        this.cluster.latest = this.state;
        return true;
    }

    private recordSteps({ config, after }: Change, { serial }: Approval): Step[] {
        const { cluster, state } = this;
        const storeRevision = (): boolean => {
            state.revision = { serial, digest: configDigest(config, after, "") };
            return true;
        };
        const record = (): boolean => state.attempt !== undefined && cluster.recordState(state.revision, state.attempt);
        return [{ run: storeRevision }, { run: record, needsApi: true, isOptional: true }];
    }

    private complete({ after }: Change, { serial, history }: Approval): void {
        const { state } = this;
        const admissions = knownNodes(after).map((name) => [name, { ...desiredNode(name, after), since: "" }] as const);
        state.facts = { ...after, ...history, serial, admissions: Object.fromEntries(admissions) };
        [state.deleted, state.deleting] = [[...state.deleted, ...state.deleting], []];
    }

    private releaseVolume(verb: string, name: string, change: Change): void {
        const node = this.cluster.nodes.get(name);
        if (node?.volume === "bound") {
            this.assertConfirmed(`${verb} ${name}`, name, change);
        }
        if (node !== undefined) {
            node.volume = "released";
        }
    }

    private discardEtcd(change: Change): void {
        const { cluster, state } = this;
        const request = `restore ${change.after.restore.from}`;
        assert.ok(!cluster.hasData() || cluster.isSaved, "etcd's data was discarded without a snapshot");
        // A first request during an outage is a rescue.
        if (cluster.health === "running" || (cluster.hasData() && state.deleted.includes(request))) {
            this.assertConfirmed(request, change.after.clusterName, change);
        }
        cluster.health = "empty";
        cluster.nodes.forEach((node) => (node.volume = "released"));
    }

    /** Invariant: with protection, a deletion needs the state's serial, or the plain name if it is the first such. */
    private assertConfirmed(request: string, name: string, { config, before }: Change): void {
        const { state } = this;
        const accepted = [`${name}@${before?.serial ?? 0}`, ...(state.deleted.includes(request) ? [] : [name])];
        const isProtected = config.deletionProtection || before?.deletionProtection === true;
        const isConfirmed = config.confirmDeletion.some((entry) => accepted.includes(entry));
        assert.ok(!isProtected || isConfirmed, `data was deleted without a confirmation: ${request}`);
        state.deleting = [...state.deleting, request];
    }
}

function desiredNode(name: string, facts: ClusterFacts): { machine: string; settings: string } {
    const { generations, restore, kubernetesVersion, settings, rotation } = facts;
    return {
        machine: `${generations[name] ?? 0} ${restore.origin}`,
        settings: `${kubernetesVersion} ${JSON.stringify(settings.kubelet)} ${rotation?.count ?? 0}`,
    };
}
