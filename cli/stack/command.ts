import type { Command } from "commander";
import type { Stack } from "./stack";

/** A subcommand of `pulumi-kubeadm`. `cli/main.ts` adds `--cwd`, `--stack` and `--help` to each. */
export interface CommandDefinition {
    readonly name: string;
    /** A one-line summary, shown in the command list of `--help`. */
    readonly summary: string;
    readonly description: string;
    /** Examples for `--help`: the arguments after the command's name, and what they do. */
    readonly examples: readonly (readonly [args: string, purpose: string])[];
    /** What each exit code means. */
    readonly exitCodes: Readonly<Record<number, string>>;
    /** The exit code to use if the arguments are invalid or `run` throws. */
    readonly errorCode: number;
    /** Whether the command works on one cluster of the stack, and so has `--cluster`. */
    readonly selectsCluster?: true;
    /** Hides the command from the command list of `--help`. */
    readonly isHidden?: true;
    /** Declares the command's own options and arguments. */
    configure(command: Command): void;
    /** Runs the command and returns its exit code. To keep CLI startup fast, `import()` the command's code in here. */
    run(stack: Stack, command: Command): Promise<number>;
}

/** A subcommand that needs neither a Pulumi project nor a stack. */
export interface StandaloneCommandDefinition extends Omit<CommandDefinition, "run"> {
    /** Returns the exit code. */
    runWithoutStack(command: Command): Promise<number>;
}

/** A failure that a child process has already reported. The CLI prints nothing more, and exits with this code. */
export class ReportedError extends Error {
    constructor(readonly exitCode: number) {
        super(`exit code ${exitCode}`);
    }
}
