import * as pulumi from "@pulumi/pulumi";
import { withManualPaths } from "./manual";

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
        super(withManualPaths([`${subject} has ${count}:`, ...problems].join("\n  ")));
    }
}

/** Throws one error that lists all problems, if there are any. */
export function throwAll(subject: string, problems: readonly string[]): void {
    if (problems.length > 0) {
        throw new ProblemsError(subject, problems);
    }
}

/** Joins names with commas. A long list ends with the number of names that are left out. */
export function listInShort(names: readonly string[], shown = 12): string {
    return names.slice(0, shown).join(", ") + (names.length > shown ? ` and ${names.length - shown} more` : "");
}

/**
 * Merges four or more problems with one cause into one: those that differ only in the entry or line that they name,
 * and in IP addresses. A wrong subnet or field name would otherwise be reported for each of hundreds of machines.
 */
export function withoutRepeats(problems: readonly string[]): string[] {
    const groups = new Map<string, { problem: string; entry: string }[]>();
    for (const problem of new Set(problems)) {
        const [, line, key = "", entry = line ?? "", rest = problem] =
            /^(?:(line \d+): \S+|(\w+): (\S+?):?) (.*)$/s.exec(problem) ?? [];
        const cause = `${key} ${rest.replaceAll(entry, "").replace(/\d+(\.\d+){3}|[\da-f]+(:[\da-f]*){2,}/g, "")}`;
        const group = groups.get(cause) ?? [];
        group.push({ problem, entry });
        groups.set(cause, group);
    }
    return [...groups.values()].flatMap((group) => {
        const lines = group.map(({ problem }) => problem);
        const others = [...new Set(group.map(({ entry }) => entry))].slice(1);
        return others.length < 3 ? lines : [`${lines[0] ?? ""} (likewise ${listInShort(others)})`];
    });
}
