import { text } from "node:stream/consumers";
import { exitCodes } from "./finding";

/** Options for `parseArgs` that each command of ask-cluster.sh takes. */
export const commonOptions = {
    "cut-off": { type: "boolean", default: false },
    server: { type: "string" },
    help: { type: "boolean", default: false },
} as const;

/** The stack's outputs with their secrets, as ask-cluster.sh hands them over. */
export async function readOutputs(): Promise<unknown> {
    const given = await text(process.stdin);
    if (given === "") {
        throw new Error("the stack's outputs could not be read; see above, or run npm start if there is no cluster");
    }
    return JSON.parse(given);
}

/** Runs a command that takes the stack's name, then its arguments, and gives its exit code. An error is one message. */
export function runCommand(main: (args: readonly string[]) => Promise<number>): void {
    main(process.argv.slice(2)).then(
        (code) => {
            process.exitCode = code;
        },
        (error: unknown) => {
            console.error(error instanceof Error ? error.message : error);
            process.exitCode = exitCodes.unknown;
        },
    );
}
