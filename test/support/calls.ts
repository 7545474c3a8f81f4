import { lengthOf, type Span } from "./spans";

const namedFailures = 3;

/** Times are in milliseconds, from an origin that all calls of a caller share. */
export interface Call {
    readonly began: number;
    /** When it ended. */
    readonly at: number;
    readonly isAnswered: boolean;
}

/** Summary of the calls of one kind. */
export interface Calls {
    readonly all: number;
    readonly failed: number;
    /** The longest time that any caller went without a response. */
    readonly longestGap: Span;
    /** When the last failed call began; undefined if none failed. */
    readonly lastFailure: number | undefined;
}

/** Summarizes the calls of several callers. */
export function sumOf(callers: readonly (readonly Call[])[]): Calls {
    const gaps = callers.flatMap((calls) => {
        const ends = calls.filter(({ isAnswered }, index) => isAnswered || index === 0 || index === calls.length - 1);
        return ends.slice(1).map(({ at }, index) => ({ from: ends[index]?.at ?? at, to: at }));
    });
    const all = callers.flat();
    const failures = all.filter(({ isAnswered }) => !isAnswered).map(({ began }) => began);
    return {
        all: all.length,
        failed: failures.length,
        lastFailure: failures.length === 0 ? undefined : Math.max(...failures),
        longestGap: gaps.reduce((longest, gap) => (lengthOf(gap) > lengthOf(longest) ? gap : longest), {
            from: 0,
            to: 0,
        }),
    };
}

/** The earliest failures with caller and time of day, to correlate with events. Call times are relative to `began`. */
export function firstFailures(callers: ReadonlyMap<string, readonly Call[]>, began: number): string[] {
    return [...callers]
        .flatMap(([caller, calls]) => calls.filter(({ isAnswered }) => !isAnswered).map(({ at }) => ({ caller, at })))
        .sort((a, b) => a.at - b.at)
        .slice(0, namedFailures)
        .map(({ caller, at }) => `${caller} at ${new Date(began + at).toISOString().slice(11, 21)}`);
}
