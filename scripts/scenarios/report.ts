import { pendingScenarios, type Results, stateOf } from "./record";
import type { Scenario } from "./scenarios";

/** The lines of `--list`: each group with its last pass, followed by its scenarios. */
export function reportOf(scenarios: readonly Scenario[], results: Results): string[] {
    const lines = [...new Set(scenarios.map(({ group }) => group))].flatMap((group) => {
        const pass = results[group]?.lastPass;
        return [
            `${group}: ${pass ? `last passed at ${pass.commit} on ${pass.date}` : "no pass is recorded"}`,
            ...scenarios.filter((each) => each.group === group).map((each) => lineOf(each, results)),
        ];
    });
    return [...lines, `${pendingScenarios(scenarios, results).length} of ${scenarios.length} scenarios are pending`];
}

function lineOf(scenario: Scenario, results: Results): string {
    const last = results[scenario.group]?.scenarios[scenario.name];
    const details = last ? `${last.date}  ${last.commit}  ${last.tests} tests, ${last.minutes} min` : "";
    return `  ${scenario.name.padEnd(22)}${stateOf(scenario, results).padEnd(12)}${details}`.trimEnd();
}
