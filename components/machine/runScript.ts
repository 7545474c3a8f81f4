/* Runs bash scripts directly from the Pulumi program, on this computer or over SSH. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { resolveKnown } from "../../base/resolveOutputs";
import { throughProxy } from "./httpProxy";
import { loginValues } from "./login";
import { commandLine, type RemoteScriptArgs } from "./remoteScript";
import { Script } from "./script";

export const runOnMachine = new Script("components/machine/run-on-machine.sh", "ssh.sh");

/** The exit code of ssh for connection and authentication errors. */
const sshError = 255;
const retrySeconds = 5;
const defaultAttempts = 10;

export interface RunOptions {
    readonly signal: AbortSignal;
    /** Receives each line of stdout and stderr. */
    readonly onLine?: (line: string) => void;
}

export interface RemoteRun extends Pick<RemoteScriptArgs, "connection" | "values" | "httpProxy" | "limitSeconds"> {
    readonly script: Script;
}

class ScriptError extends Error {
    constructor(
        message: string,
        /** Whether SSH failed before the script printed anything. */
        readonly isConnectionError: boolean,
    ) {
        super(message);
    }
}

/** Runs a script on this computer and returns its stdout. Throws with its stderr if it fails. */
export async function runLocally(text: string, { signal, onLine }: RunOptions): Promise<string> {
    signal.throwIfAborted();
    // Run bash in its own process group, so that aborting the script also kills ssh. Without --norc, bash reads .bashrc
    // if stdin is a socket.
    const child = spawn("bash", ["--norc", "-s"], { detached: true });
    const [stdout = [], stderr = []] = [child.stdout, child.stderr].map((input) => {
        const lines: string[] = [];
        createInterface({ input }).on("line", (line) => {
            lines.push(line);
            onLine?.(line);
        });
        return lines;
    });
    const kill = (): void => {
        try {
            if (child.pid !== undefined) {
                process.kill(-child.pid);
            }
        } catch {
            // kill() throws if the process group has already exited, which is fine.
        }
    };
    signal.addEventListener("abort", kill);
    child.stdin.on("error", () => undefined).end(text);
    const [code] = (await once(child, "close")) as [number | null];
    signal.removeEventListener("abort", kill);
    signal.throwIfAborted();
    if (code !== 0) {
        const message = stderr.join("\n").trim() || `exit code ${String(code)}`;
        throw new ScriptError(message, code === sshError && stdout.length === 0);
    }
    return stdout.join("\n");
}

/**
 * Runs a script on a machine as root, over a connection that is closed afterwards. Retries connection errors, because
 * the machine may be booting or its sshd may be throttling logins.
 */
export async function runRemotely(run: RemoteRun, options: RunOptions): Promise<string> {
    const { script, values } = throughProxy(run.httpProxy, run);
    const known = await resolveKnown({
        values,
        login: loginValues(run.connection),
        attempts: run.connection.dialErrorLimit ?? defaultAttempts,
    });
    const text = runOnMachine.render({
        ...known.login,
        NODE: script.name,
        REMOTE_COMMAND: commandLine("create", run.limitSeconds),
        REMOTE_INPUT: script.pack(known.values),
    });
    for (let attempt = 1; ; attempt += 1) {
        try {
            return await runLocally(text, options);
        } catch (error) {
            if (!(error instanceof ScriptError && error.isConnectionError)) {
                throw error;
            }
            if (attempt >= known.attempts) {
                throw new Error(`SSH to ${known.login["LOGIN"] ?? ""} failed: ${error.message}`, { cause: error });
            }
            // Randomize the delay, so that logins that sshd throttled together do not all retry at once.
            await setTimeout(retrySeconds * (500 + 1000 * Math.random()), undefined, { signal: options.signal });
        }
    }
}
