/* Decides when to give up on a step whose machine does not answer (ADR 40). */

/** A remote step that has not finished. */
export interface WaitingStep {
    readonly name: string;
    readonly host: string;
    readonly limitSeconds: number;
    readonly waitedSeconds: number;
    /** For how long the machine has not answered; 0 if it answers. */
    readonly silentSeconds: number;
    /** For how long the machine may be silent, because it may be booting. */
    readonly patienceSeconds: number;
    /** Whether the machine was silent or has rebooted during the step, which may have broken the step's connection. */
    readonly wasInterrupted: boolean;
}

/**
 * The steps to give up on. Doing so interrupts all running Commands, so it waits for the others, but only until a
 * step's own limit. `running` counts all running resources, including `steps`.
 */
export function stuckSteps(steps: readonly WaitingStep[], running: number): WaitingStep[] {
    const overdue = steps.filter(
        (step) => step.wasInterrupted && step.waitedSeconds >= Math.max(step.limitSeconds, step.patienceSeconds),
    );
    const frozen = steps.filter((step) => step.silentSeconds >= step.patienceSeconds);
    return frozen.length === running ? frozen : overdue;
}

/** Whether an error of ssh means that the machine said nothing. A refused login or connection is an answer. */
export function meansSilence(sshError: string): boolean {
    // The first two are all that ssh says if a bastion cannot reach the machine.
    return /stdio forwarding failed|UNKNOWN port|timed out|timeout|not responding|no route to host|is unreachable|host is down/i.test(
        sshError,
    );
}

/** A failure report in the format of prelude.sh, which a machine that is frozen cannot print. */
export function silenceReport(subject: string, seen: string): string {
    return [
        `FAILED  ${subject}, while: waiting for the machine`,
        `  seen:    ${seen}`,
        "  cause:   the machine is frozen, overloaded, switched off or cut off from the network",
        "  repair:  restart the machine or restore its network; if it is lost, replace it",
        "  retry:   `pulumi up` resumes at this step, and skips completed steps",
    ].join("\n");
}

export function describeStuck({ name, host, silentSeconds, limitSeconds }: WaitingStep): string {
    const seen =
        silentSeconds > 0
            ? `${host} has not answered over SSH for ${Math.round(silentSeconds)} s`
            : `the connection to ${host} was interrupted, and the step has exceeded its limit of ${limitSeconds} s`;
    return silenceReport(name, `${seen}; Pulumi's command plugin was stopped to end the step`);
}
