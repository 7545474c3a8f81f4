import { show } from "./commands";

/** A change to a running cluster, measured under ten API reads and ten writes per second. */
export interface Change {
    readonly what: string;
    readonly seconds: number;
    readonly calls: number;
    readonly failed: number;
    readonly longestGapSeconds: number;
    /** Seconds per phase. */
    readonly phases: readonly (readonly [string, number])[];
}

/** A table with a row for each kind of change, then the median seconds of its phases. */
export function summary(changes: readonly Change[]): string {
    const kinds = [...new Set(changes.map(({ what }) => what))].map(
        (kind) => [kind, changes.filter(({ what }) => what === kind)] as const,
    );
    return [
        "| change | median | runs | calls failed | in each run | longest time without an answer |",
        "|---|---|---|---|---|---|",
        ...kinds.map(([kind, runs]) => `| ${[kind, ...cellsOf(runs)].join(" | ")} |`),
        ...kinds.flatMap(([kind, runs]) => ["", `${kind}:`, ...phasesOf(runs)]),
    ].join("\n");
}

export function median(times: readonly number[]): number {
    const sorted = [...times].sort((a, b) => a - b);
    const lower = sorted[Math.ceil(sorted.length / 2) - 1] ?? NaN;
    const upper = sorted[Math.floor(sorted.length / 2)] ?? NaN;
    return (lower + upper) / 2;
}

function cellsOf(runs: readonly Change[]): string[] {
    const times = runs.map(({ seconds }) => seconds);
    const all = (key: "calls" | "failed"): number => runs.reduce((sum, run) => sum + run[key], 0);
    return [
        show(median(times)),
        times.map(show).join(", "),
        `${all("failed")} of ${all("calls")}`,
        runs.map(({ failed }) => failed).join(", "),
        show(Math.max(...runs.map(({ longestGapSeconds }) => longestGapSeconds))),
    ];
}

function phasesOf(runs: readonly Change[]): string[] {
    const names = new Set(runs.flatMap(({ phases }) => phases.map(([name]) => name)));
    return [...names]
        .map((name) => [name, median(runs.map(({ phases }) => new Map(phases).get(name) ?? 0))] as const)
        .filter(([, seconds]) => seconds > 0)
        .sort(([, one], [, other]) => other - one)
        .map(([name, seconds]) => `- ${seconds} s ${name}`);
}
