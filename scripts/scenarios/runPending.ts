import { groups, type Sequence, sequencesOf } from "./groups";
import { pendingScenarios, type Results } from "./record";
import type { Scenario } from "./scenarios";

export interface Runner {
    /** Runs scenarios in order on one new cluster, and stops at the first failure. */
    run(names: Sequence): Promise<unknown>;
    results(): Results;
}

/** Runs each pending scenario once. After a failure, the rest of that sequence continues on a new cluster. */
export async function runPending(scenarios: readonly Scenario[], runner: Runner, all = groups): Promise<void> {
    const pending = (): string[] => pendingScenarios(scenarios, runner.results()).map(({ name }) => name);
    for (let waiting of sequencesOf(pending(), all)) {
        while (waiting.length > 0) {
            await runner.run(waiting);
            // The first one that is still pending has failed.
            waiting = waiting.filter((name) => pending().includes(name)).slice(1);
        }
    }
}
