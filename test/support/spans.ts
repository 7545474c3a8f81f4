/** A time interval, in milliseconds since the epoch. */
export interface Span {
    readonly from: number;
    readonly to: number;
}

/** In milliseconds. */
export function lengthOf({ from, to }: Span): number {
    return to - from;
}

/** How many milliseconds of `span` are covered by `others`, which must be disjoint. */
export function overlap(span: Span, others: readonly Span[]): number {
    return others
        .map((other) => lengthOf({ from: Math.max(span.from, other.from), to: Math.min(span.to, other.to) }))
        .filter((milliseconds) => milliseconds > 0)
        .reduce((sum, milliseconds) => sum + milliseconds, 0);
}
