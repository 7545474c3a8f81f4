import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import type { Scenario } from "./scenarios";

export const recordFile = "test/e2e/results.json";

/** The last run of a scenario. */
export interface Result {
    readonly passed: boolean;
    readonly tree: string;
    /** The commit that was tested, with the suffix `-dirty` if there were uncommitted changes. */
    readonly commit: string;
    readonly date: string;
    readonly tests: number;
    readonly minutes: number;
    /** The environment variables that made the run skip tests, such as `E2E_KILLS=0`. */
    readonly reducedBy?: string;
    /**
     * Set when a developer declares, with --unaffected, that this successful run still counts although the source has
     * changed. `tree` is the hash of the new source.
     */
    readonly unaffected?: { readonly tree: string; readonly reasons: readonly string[] };
}

export type Results = Readonly<Record<string, Result>>;
export type State = "passed" | "unaffected" | "outdated" | "partial" | "failed" | "not run";

export function stateOf({ name, tree, reducedBy }: Scenario, results: Results): State {
    const result = results[name];
    if (result === undefined || !result.passed) {
        return result === undefined ? "not run" : "failed";
    }
    if (result.reducedBy !== undefined && result.reducedBy !== reducedBy) {
        return "partial";
    }
    if (result.tree === tree) {
        return "passed";
    }
    return result.unaffected?.tree === tree ? "unaffected" : "outdated";
}

/** The e2e scenarios that still have to pass before a release. */
export function pendingScenarios(scenarios: readonly Scenario[], results: Results): Scenario[] {
    return scenarios.filter((scenario) => !["passed", "unaffected"].includes(stateOf(scenario, results)));
}

/** Keeps earlier passes of these e2e scenarios valid after a code change. `reason` says why no rerun is needed. */
export function carryOver(scenarios: readonly Scenario[], results: Results, reason: string): Results {
    const carried = scenarios.flatMap((scenario): [string, Result][] => {
        const result = results[scenario.name];
        const unaffected = { tree: scenario.tree, reasons: [...(result?.unaffected?.reasons ?? []), reason] };
        return result && stateOf(scenario, results) === "outdated" ? [[scenario.name, { ...result, unaffected }]] : [];
    });
    return { ...results, ...Object.fromEntries(carried) };
}

export function readResults(): Results {
    return existsSync(recordFile) ? (JSON.parse(readFileSync(recordFile, "utf8")) as Results) : {};
}

/** Merges results into the results file, which is replaced atomically. */
export function saveResults(results: Results): void {
    const entries = Object.entries({ ...readResults(), ...results }).sort(([one], [other]) => (one < other ? -1 : 1));
    writeFileSync(`${recordFile}.new`, `${JSON.stringify(Object.fromEntries(entries), null, 4)}\n`);
    renameSync(`${recordFile}.new`, recordFile);
}
