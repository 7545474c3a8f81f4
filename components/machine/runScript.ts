/* Runs bash scripts directly from the Pulumi program, on this computer or over SSH. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { onExit } from "signal-exit";
import { resolveKnown } from "../../base/resolveOutputs";
import { throughProxy } from "./httpProxy";
import { loginValues } from "./login";
import { isPeers, type Peers, peerValues, runOnPeer, type Target } from "./peers";
import { asRoot, commandLine, type StepArgs } from "./remoteScript";
import { Script } from "./script";
import { silenceReport } from "./stuckSteps";

export const runOnMachine = new Script("components/machine/run-on-machine.sh", "ssh.sh");

/** The exit code of ssh for connection and authentication errors. */
const sshError = 255;
const retrySeconds = 5;
/** The default of `dialErrorLimit` in a connection. */
export const defaultAttempts = 10;

export interface RunOptions {
    readonly signal: AbortSignal;
    /** When to kill the script. @default never */
    readonly limitSeconds?: number;
    /** Receives each line of stdout and stderr. */
    readonly onLine?: (line: string) => void;
}

export interface RemoteRun extends Pick<StepArgs, "values" | "httpProxy" | "limitSeconds"> {
    readonly connection: Target;
    readonly script: Script;
}

class ScriptError extends Error {
    constructor(
        message: string,
        /** `connect` if SSH failed before the script printed anything, and `lost` if it failed or timed out later. */
        readonly kind: "script" | "connect" | "lost",
    ) {
        super(message);
    }
}

/** Runs a script on this computer and returns its stdout. Throws with its stderr if it fails. */
export async function runLocally(text: string, { signal, limitSeconds, onLine }: RunOptions): Promise<string> {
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
    const timeout = limitSeconds === undefined ? undefined : AbortSignal.timeout(limitSeconds * 1000);
    [signal, timeout].forEach((each) => each?.addEventListener("abort", kill));
    const removeExitHandler = onExit(kill);
    child.stdin.on("error", () => undefined).end(text);
    const [code] = (await once(child, "close")) as [number | null];
    [signal, timeout].forEach((each) => each?.removeEventListener("abort", kill));
    removeExitHandler();
    signal.throwIfAborted();
    if (timeout?.aborted === true) {
        throw new ScriptError(`timed out after ${String(limitSeconds)} s`, "lost");
    }
    if (code !== 0) {
        const message = stderr.join("\n").trim() || `exit code ${String(code)}`;
        const sshFailure = stdout.length === 0 ? "connect" : "lost";
        throw new ScriptError(message, code === sshError ? sshFailure : "script");
    }
    return stdout.join("\n");
}

/**
 * Runs a script on a machine as root, over a connection that is closed afterwards. Retries connection errors, because
 * the machine may be booting or its sshd may be throttling logins.
 */
export async function runRemotely(run: RemoteRun, options: RunOptions): Promise<string> {
    // The script times out on the machine, unless the machine hangs while its sshd still answers.
    const limit = run.limitSeconds === 0 ? {} : { limitSeconds: run.limitSeconds + 60 };
    if (isPeers(run.connection)) {
        return runLocally(await textForPeers(run, run.connection), { ...limit, ...options });
    }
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
    const login = known.login["LOGIN"] ?? "";
    for (let attempt = 1; ; attempt += 1) {
        try {
            return await runLocally(text, { ...limit, ...options });
        } catch (error) {
            if (!(error instanceof ScriptError) || error.kind === "script") {
                throw error;
            }
            if (error.kind === "lost") {
                const { NODE: node } = known.values;
                const seen = `the connection to ${login} was lost: ${error.message}`;
                throw new Error(silenceReport(typeof node === "string" ? node : login, seen), { cause: error });
            }
            if (attempt >= known.attempts) {
                throw new Error(`SSH to ${login} failed: ${error.message}`, { cause: error });
            }
            // Randomize the delay, so that logins that sshd throttled together do not all retry at once.
            await setTimeout(retrySeconds * (500 + 1000 * Math.random()), undefined, { signal: options.signal });
        }
    }
}

async function textForPeers(run: RemoteRun, peers: Peers): Promise<string> {
    const { script, values } = throughProxy(run.httpProxy, run);
    const known = await resolveKnown({ values, logins: peerValues(peers) });
    return runOnPeer.render({
        ...known.logins,
        NODE: known.values["NODE"] ?? script.name,
        REMOTE_COMMAND: asRoot(run.limitSeconds),
        REMOTE_INPUT: script.pack(known.values),
        DELETE_IS_OPTIONAL: false,
    });
}
