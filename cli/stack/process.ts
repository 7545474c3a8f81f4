import { constants } from "node:os";
import { execa } from "execa";

/** How long running steps may take to finish after Ctrl-C. */
const secondsToFinish = 3;

/** The result of a child process. */
export interface Captured {
    /** As in a shell, this is 127 if the program was not found, and 128 + N if signal N killed it. */
    readonly exitCode: number;
    readonly stdout: string;
    readonly stderr: string;
}

export interface CaptureOptions {
    readonly input?: string;
    /** Environment variables for the child process, in addition to those that it inherits. */
    readonly env?: Readonly<Record<string, string>>;
    /** Shows the child's stderr to the user instead of capturing it. */
    readonly showsErrors?: boolean;
    readonly timeoutSeconds?: number;
}

/** Runs a program and returns its output. Does not throw: execa's errors quote the output, which may hold secrets. */
export async function capture(file: string, args: readonly string[], options: CaptureOptions = {}): Promise<Captured> {
    const { input, env = {}, showsErrors = false, timeoutSeconds = 0 } = options;
    const result = await execa(file, args, {
        ...(input === undefined ? { stdin: "ignore" } : { input }),
        stderr: showsErrors ? "inherit" : "pipe",
        env,
        timeout: timeoutSeconds * 1000,
        maxBuffer: Infinity,
        stripFinalNewline: false,
        reject: false,
    });
    const stderr = result.code === "ENOENT" ? `${file} is not on PATH` : (result.stderr ?? "");
    return { exitCode: exitCodeOf(result), stdout: result.stdout, stderr };
}

/**
 * Runs a program on this terminal and returns its exit code. On Ctrl-C, the child receives the signal and this process
 * waits for the child to exit, so that Pulumi can save its state and release its lock.
 */
export async function runForeground(
    file: string,
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
): Promise<number> {
    const child = execa(file, args, {
        stdio: "inherit",
        env,
        reject: false,
        cleanup: false,
        forceKillAfterDelay: false,
    });
    let timer: NodeJS.Timeout | undefined;
    const interrupt = (): void => {
        timer ??= setTimeout(() => void stopCommandPlugins(child.pid), secondsToFinish * 1000);
    };
    const forward = (): void => {
        child.kill("SIGTERM");
        interrupt();
    };
    process.on("SIGINT", interrupt).on("SIGTERM", forward);
    const result = await child;
    process.off("SIGINT", interrupt).off("SIGTERM", forward);
    clearTimeout(timer);
    if (result.code === "ENOENT") {
        throw new Error(`${file} is not on PATH`);
    }
    return exitCodeOf(result);
}

/** Ends the running steps of a `pulumi` process. The command plugin ignores Pulumi's own cancellation (ADR 40). */
async function stopCommandPlugins(parent: number | undefined): Promise<void> {
    const { stdout } = await capture("pgrep", ["-P", String(parent), "-f", "pulumi-resource-command"]);
    for (const plugin of stdout.match(/\d+/g) ?? []) {
        try {
            // Each plugin leads a process group, which includes its local commands.
            process.kill(-Number(plugin));
        } catch {
            // The plugin has just exited.
        }
    }
}

function exitCodeOf({ exitCode, signal }: { readonly exitCode?: number; readonly signal?: NodeJS.Signals }): number {
    return exitCode ?? (signal === undefined ? 127 : 128 + constants.signals[signal]);
}
