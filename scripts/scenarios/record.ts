import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import type { Scenario } from "./scenarios";

export const recordFile = "test/e2e/results.json";

/** When something ran. */
interface Run {
    /** The commit that was tested, with the suffix `-dirty` if there were uncommitted changes. */
    readonly commit: string;
    readonly date: string;
}

/** The last run of a scenario. */
export interface Result extends Run {
    readonly passed: boolean;
    readonly tree: string;
    readonly tests: number;
    readonly minutes: number;
    /** The environment variables that made the run skip tests, such as `E2E_KILLS=0`. */
    readonly reducedBy?: string;
}

export interface GroupResult {
    /** The last run after which all of the group's scenarios had passed in full, on the same source. */
    readonly lastPass?: Run;
    /** Lets an interrupted or failed group resume. */
    readonly scenarios: Readonly<Record<string, Result>>;
}

/** The record, by the name of the group. */
export type Results = Readonly<Record<string, GroupResult>>;
export type State = "passed" | "outdated" | "partial" | "failed" | "not run";

export function stateOf({ name, group, tree, reducedBy }: Scenario, results: Results): State {
    const result = results[group]?.scenarios[name];
    if (result === undefined || !result.passed) {
        return result === undefined ? "not run" : "failed";
    }
    if (result.reducedBy !== undefined && result.reducedBy !== reducedBy) {
        return "partial";
    }
    return result.tree === tree ? "passed" : "outdated";
}

/** The scenarios that have not passed on the current source. */
export function pendingScenarios(scenarios: readonly Scenario[], results: Results): Scenario[] {
    return scenarios.filter((scenario) => stateOf(scenario, results) !== "passed");
}

/** The groups that still have to pass before a release. */
export function pendingGroups(scenarios: readonly Scenario[], results: Results): string[] {
    return [...new Set(pendingScenarios(scenarios, results).map(({ group }) => group))];
}

/** Adds a scenario's result to the record. Its group passes if none of `all` its scenarios is pending any more. */
export function withResult(
    results: Results,
    { name, group }: Scenario,
    result: Result,
    all: readonly Scenario[],
): Results {
    const scenarios = { ...results[group]?.scenarios, [name]: result };
    const lastPass = pendingGroups(all, { [group]: { scenarios } }).includes(group)
        ? results[group]?.lastPass
        : { commit: result.commit, date: result.date };
    return { ...results, [group]: { ...(lastPass === undefined ? {} : { lastPass }), scenarios } };
}

export function readResults(): Results {
    return existsSync(recordFile) ? (JSON.parse(readFileSync(recordFile, "utf8")) as Results) : {};
}

/** Replaces the record atomically. Its groups are sorted, so that records from several computers can be merged. */
export function saveResults(results: Results): void {
    const entries = Object.entries(results).sort(([one], [other]) => (one < other ? -1 : 1));
    writeFileSync(`${recordFile}.new`, `${JSON.stringify(Object.fromEntries(entries), null, 4)}\n`);
    renameSync(`${recordFile}.new`, recordFile);
}
