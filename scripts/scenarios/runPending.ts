import { pendingScenarios, type Results } from "./record";
import type { Scenario } from "./scenarios";

export interface Runner {
    /** Runs scenarios in order on one new cluster, and stops at the first failure. */
    run(names: readonly string[]): Promise<void>;
    results(): Results;
}

/** Runs each pending scenario once. After a failure, the remaining scenarios continue on a new cluster. */
export async function runPending(scenarios: readonly Scenario[], runner: Runner): Promise<void> {
    let waiting = pendingScenarios(scenarios, runner.results());
    while (waiting.length > 0) {
        const cluster = waiting[0]?.cluster;
        const group = waiting.filter((each) => each.cluster === cluster);
        await runner.run(group.map(({ name }) => name));
        const [failed] = pendingScenarios(group, runner.results());
        waiting = pendingScenarios(waiting, runner.results()).filter((each) => each !== failed);
    }
}
