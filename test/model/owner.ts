import assert from "node:assert/strict";
import { neverRotated, nextPhase } from "../../components/pki/versions";
import { followAdvice } from "./advice";
import { type Fault, SimulatedUpdate } from "./update";
import { SimulatedCluster, type StackFile, type State } from "./world";

/** A change of the stack file. `revert` returns to the file of so many edits ago. */
export type Edit = Partial<StackFile> | { readonly revert: number } | "rotate";

export interface Action {
    readonly edit: Edit;
    /** What happens to the cluster first. */
    readonly event: "outage" | "death" | undefined;
    /** Uses the state of so many updates ago. */
    readonly earlierState: number | undefined;
    readonly fault: Fault | undefined;
    /** A second update, from a copy of the state, that starts so many steps later. */
    readonly rival: { readonly edit: Edit; readonly delay: number } | undefined;
    /** Whether the owner then follows the advice until an update has finished. */
    readonly persists: boolean;
}

/** Someone with a protected cluster, who keeps every stack file and every state. */
export class Owner {
    private readonly cluster = new SimulatedCluster();
    private file: StackFile = { deletionProtection: true, replace: [], confirmDeletion: [] };
    private state: State = {
        revision: { serial: 0, digest: "" },
        origin: undefined,
        nodes: {},
        deleted: [],
        deleting: [],
    };
    private readonly files: StackFile[] = [];
    private readonly states: State[] = [];

    async act({ edit, event, earlierState, fault, rival, persists }: Action): Promise<void> {
        const { cluster } = this;
        this.useCluster(event);
        this.files.unshift(this.file);
        this.states.unshift({ ...this.state });
        if (earlierState !== undefined) {
            this.state = { ...(this.states[earlierState] ?? this.state) };
        }
        // Without any machine, nothing can keep two rescues apart.
        const other =
            rival && cluster.health !== "dead"
                ? new SimulatedUpdate(cluster, { ...this.state }, this.edited(rival.edit))
                : undefined;
        this.file = this.edited(edit);
        await runTogether(new SimulatedUpdate(cluster, this.state, this.file, fault), other, rival?.delay);
        cluster.health = cluster.health === "outage" ? "running" : cluster.health;
        if (persists) {
            await this.finish();
        }
    }

    /** Invariant: the printed advice leads to a finished update. */
    async finish(): Promise<void> {
        const { cluster } = this;
        const seen: string[] = [];
        while (seen.length < 16) {
            const update = new SimulatedUpdate(cluster, this.state, this.file);
            await runTogether(update);
            const { outcome } = update;
            if (outcome === "" && cluster.health === "running") {
                return;
            }
            seen.push(outcome);
            if (/use the latest copy|go on with its state/.test(outcome) && cluster.latest !== this.state) {
                this.state = cluster.latest ?? this.state;
            } else if (["", "interrupted"].includes(outcome) && !cluster.hasData()) {
                // This is what `status` advises.
                this.file = { ...this.file, restoreFrom: `rescue${++cluster.counter}` };
            } else {
                const file = this.state.facts && followAdvice(outcome, this.file, this.state.facts);
                this.file = file ?? assert.fail(`no advice in: ${outcome}`);
            }
        }
        assert.fail(`the advice leads nowhere:\n${seen.join("\n")}`);
    }

    /** Apps write new data between any two updates. */
    private useCluster(event: Action["event"]): void {
        const { cluster } = this;
        if (event === "death") {
            [cluster.health, cluster.lock] = ["dead", undefined];
            cluster.nodes.clear();
        } else if (cluster.health === "running") {
            cluster.nodes.forEach((node) => (node.volume ??= "bound"));
            cluster.isSaved = false;
            cluster.health = event ?? "running";
        }
    }

    private edited(edit: Edit): StackFile {
        const { file, files } = this;
        if (edit === "rotate") {
            return { ...file, rotation: nextPhase(file.rotation ?? neverRotated) };
        }
        return "revert" in edit ? (files[edit.revert % files.length] ?? file) : { ...file, ...edit };
    }
}

async function runTogether(first: SimulatedUpdate, second?: SimulatedUpdate, delay = 0): Promise<void> {
    const [one, other] = [first.run(), second?.run()];
    for (let turn = 0, isDone = false; !isDone; turn += 1) {
        const { done = false } = await one.next();
        isDone = (other === undefined || (turn >= delay && (await other.next()).done === true)) && done;
    }
    first.assertFacts();
    second?.assertFacts();
}
