import { type ChildProcess, spawn } from "node:child_process";

/** The result of a command. */
export interface Finished {
    /** -1 if it was killed by a signal. */
    readonly code: number;
    readonly stdout: string;
    /** stdout and stderr, interleaved. */
    readonly output: string;
}

export interface CommandOptions {
    readonly environment?: NodeJS.ProcessEnv;
    readonly folder?: string;
    readonly input?: string;
}

/** A running command. */
export class Command {
    readonly finished: Promise<Finished>;
    private stdout = "";
    private output = "";

    constructor(
        private readonly file: string,
        private readonly args: readonly string[],
        { environment, folder, input }: CommandOptions = {},
    ) {
        const child = spawn(file, args, { env: environment ?? process.env, cwd: folder });
        child.stdin.on("error", () => undefined).end(input ?? "");
        child.stdout.setEncoding("utf8").on("data", (text: string) => {
            this.stdout += text;
            this.output += text;
        });
        child.stderr.setEncoding("utf8").on("data", (text: string) => {
            this.output += text;
        });
        this.finished = this.end(child);
    }

    private end(child: ChildProcess): Promise<Finished> {
        return new Promise((resolve, reject) => {
            child.once("error", (error) => {
                reject(new Error(`${this.file} could not be run: ${error.message}`));
            });
            child.once("close", (code) => {
                resolve({ code: code ?? -1, stdout: this.stdout, output: this.output });
            });
        });
    }

    /** Returns stdout on success; otherwise throws with the last lines of the output. */
    async succeeds(): Promise<string> {
        const { code, stdout, output } = await this.finished;
        if (code !== 0) {
            const line = [this.file, ...this.args].join(" ").slice(0, 300);
            throw new Error(`exit code ${code} of ${line}; its last lines:\n${lastLines(output)}`);
        }
        return stdout;
    }
}

/** Runs a command and returns its stdout. Throws if it fails. */
export function run(file: string, args: readonly string[], options: CommandOptions = {}): Promise<string> {
    return new Command(file, args, options).succeeds();
}

/** Polls until `check` returns a value. The timeout error names `what`, and its cause is the last error of `check`. */
export async function waitFor<T>(
    what: string,
    limitSeconds: number,
    check: () => T | undefined | Promise<T | undefined>,
): Promise<T> {
    const end = Date.now() + limitSeconds * 1000;
    let seen: unknown = "nothing yet";
    while (Date.now() < end) {
        try {
            const value = await check();
            if (value !== undefined) {
                return value;
            }
        } catch (error) {
            seen = error;
        }
        await pause(200);
    }
    throw new Error(`waited ${limitSeconds} s for ${what}`, { cause: seen });
}

export function pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

function lastLines(text: string): string {
    return text.trimEnd().split("\n").slice(-60).join("\n");
}

export function lines(text: string): string[] {
    return text.trim().split("\n");
}
