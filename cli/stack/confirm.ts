import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { isatty } from "node:tty";
import type { StackSummary } from "./summary";

/** Whether to prompt before an irreversible change. Deliberately, no environment variable turns the prompt off. */
export function shouldAsk({ platform }: StackSummary, hasYesFlag: boolean): boolean {
    return !hasYesFlag && isatty(0) && platform !== "local";
}

/**
 * Asks a question, and returns whether the user typed `expected`. Writes to the terminal even if output is redirected.
 */
export async function isConfirmed(question: string, expected: string): Promise<boolean> {
    try {
        writeFileSync("/dev/tty", `${question} `, { flag: "r+" });
    } catch {
        process.stderr.write(`${question} `);
    }
    const lines = createInterface({ input: process.stdin, terminal: false });
    const answer = await lines[Symbol.asyncIterator]().next();
    lines.close();
    return answer.done !== true && answer.value.trim() === expected;
}
