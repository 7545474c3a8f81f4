/** The part of apitype.EngineEvent of Pulumi that matters here. */
export interface TimedEvent {
    /** Whole seconds. */
    readonly timestamp: number;
    readonly diagnosticEvent?: { readonly urn?: string; readonly message: string };
    readonly resOutputsEvent?: { readonly metadata: { readonly urn: string } };
}

/** Seconds per phase that the scripts logged, summed over all machines, longest first. Phases may overlap. */
export function secondsOfPhases(events: readonly TimedEvent[]): [string, number][] {
    const running = new Map<string, { readonly phase: string; readonly since: number }>();
    const sums = new Map<string, number>();
    for (const { timestamp, diagnosticEvent, resOutputsEvent } of events) {
        const phase = /^[\w -]+: (.+)/.exec(diagnosticEvent?.message.replace(/<\{%.*?%\}>/g, "") ?? "")?.[1];
        const urn = (phase === undefined ? resOutputsEvent?.metadata.urn : diagnosticEvent?.urn) ?? "";
        const ended = running.get(urn);
        if (ended !== undefined) {
            sums.set(ended.phase, (sums.get(ended.phase) ?? 0) + timestamp - ended.since);
            running.delete(urn);
        }
        if (phase !== undefined && urn.includes(":Command::")) {
            running.set(urn, { phase, since: timestamp });
        }
    }
    return [...sums].filter(([, seconds]) => seconds > 0).sort(([, one], [, other]) => other - one);
}
