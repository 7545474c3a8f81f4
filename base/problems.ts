import * as pulumi from "@pulumi/pulumi";

/**
 * An error that lists several validation problems. `subject` names what was validated. Pulumi prints this error without
 * a stack trace.
 */
export class ProblemsError extends pulumi.RunError {
    constructor(
        subject: string,
        readonly problems: readonly string[],
    ) {
        const count = problems.length === 1 ? "1 problem" : `${problems.length} problems`;
        super([`${subject} has ${count}:`, ...problems].join("\n  "));
    }
}

/** Throws one error that lists all problems, if there are any. */
export function throwAll(subject: string, problems: readonly string[]): void {
    if (problems.length > 0) {
        throw new ProblemsError(subject, problems);
    }
}
