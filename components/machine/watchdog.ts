/*
 * Ends remote steps whose machine has frozen (ADR 40). The command plugin would wait for them forever, and offers no
 * way to abort one. So the watchdog reports them and stops the plugin, which the engine records as a failure.
 */
import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../base/resolveOutputs";
import { whileEngineRuns } from "./engineSignal";
import { loginValues } from "./login";
import type { Connection } from "./machine";
import { RemoteScript } from "./remoteScript";
import { RunningResources } from "./runningResources";
import { defaultAttempts, runLocally, runOnMachine } from "./runScript";
import { describeStuck, meansSilence, stuckSteps, type WaitingStep } from "./stuckSteps";

const probeSeconds = 40;
/** About how long the plugin spends on each attempt to reach a machine that is booting. */
const secondsPerAttempt = 9;

/** A machine's uptime in seconds: NaN if it refused the probe, and undefined if it said nothing. */
type Uptime = number | undefined;

type KnownConnection = Connection & { host: string; port?: number; dialErrorLimit?: number };

/** Times are in seconds. */
interface History {
    readonly began: number;
    silentSince?: number | undefined;
    wasInterrupted?: boolean;
}

export class Watchdog {
    private readonly histories = new Map<RemoteScript, History>();
    private readonly resources = new RunningResources((left) => {
        clearTimeout(this.timer);
        if (left > 0) {
            this.checkLater();
        }
    });
    private timer: NodeJS.Timeout | undefined;
    private isChecking = false;

    /** Machines are probed only after no resource has finished for `quietSeconds`. */
    constructor(private readonly quietSeconds = 30) {}

    /** Watches the resources below the components that have this transformation. */
    readonly transformation: pulumi.ResourceTransformation = (declared) => {
        if (!pulumi.runtime.isDryRun()) {
            this.resources.add(declared);
        }
        return undefined;
    };

    private checkLater(): void {
        clearTimeout(this.timer);
        this.timer = setTimeout(() => {
            if (!this.isChecking) {
                this.isChecking = true;
                whileEngineRuns((signal) => this.check(signal))
                    // This fails if the update has ended, and then there is nothing left to watch.
                    .catch(() => undefined)
                    .finally(() => (this.isChecking = false));
            }
        }, this.quietSeconds * 1000).unref();
    }

    private async check(signal: AbortSignal): Promise<void> {
        const probes = new Map<string, Uptime>();
        const observed = new Map<pulumi.Resource, WaitingStep>();
        // One machine at a time, because sshd on a bastion limits concurrent logins.
        for (const { resource, name, props } of await this.resources.list()) {
            if (resource instanceof RemoteScript) {
                const connection = (await resolveKnown(props["connection"])) as KnownConnection;
                const { host, port = "", dialErrorLimit = defaultAttempts } = connection;
                const [machine, asked] = [`${host}:${port}`, now()];
                probes.set(machine, probes.has(machine) ? probes.get(machine) : await probe(connection, signal));
                const times = this.record(resource, asked, probes.get(machine));
                observed.set(resource, { name, host, patienceSeconds: dialErrorLimit * secondsPerAttempt, ...times });
            }
        }
        // List them again, because a step may have finished during the probes.
        const running = (await this.resources.list()).map(({ resource }) => resource);
        const stuck = stuckSteps(
            running.flatMap((resource) => observed.get(resource) ?? []),
            running.length,
        );
        const [parent] = [...observed].find(([, step]) => stuck.includes(step)) ?? [];
        if (parent !== undefined) {
            await pulumi.log.error(stuck.map(describeStuck).join("\n"));
            // The plugin is the parent of this shell. The call fails, because the plugin dies before it can answer.
            await local.run({ command: "kill $PPID" }, { parent }).catch(() => undefined);
        } else if (running.length > 0) {
            this.checkLater();
        }
    }

    private record(
        step: RemoteScript,
        asked: number,
        uptime: Uptime,
    ): Omit<WaitingStep, "name" | "host" | "patienceSeconds"> {
        const history = this.histories.get(step) ?? { began: asked - this.quietSeconds };
        this.histories.set(step, history);
        const waitedSeconds = now() - history.began;
        history.silentSince = uptime === undefined ? (history.silentSince ?? asked) : undefined;
        history.wasInterrupted ||= uptime === undefined || uptime < waitedSeconds;
        const silentSeconds = history.silentSince === undefined ? 0 : now() - history.silentSince;
        return {
            limitSeconds: step.limitSeconds,
            waitedSeconds,
            silentSeconds,
            wasInterrupted: history.wasInterrupted,
        };
    }
}

async function probe(connection: Connection, signal: AbortSignal): Promise<Uptime> {
    const login = await resolveKnown(loginValues(connection));
    const text = runOnMachine.render({ ...login, NODE: "probe", REMOTE_COMMAND: "cat /proc/uptime", REMOTE_INPUT: "" });
    try {
        return parseFloat(await runLocally(text, { signal, limitSeconds: probeSeconds }));
    } catch (error) {
        signal.throwIfAborted();
        return meansSilence(String(error)) ? undefined : NaN;
    }
}

function now(): number {
    return performance.now() / 1000;
}
