import { setMaxListeners } from "node:events";
import * as pulumi from "@pulumi/pulumi";

/** gRPC's `ConnectivityState.READY`. */
const connected = 2;

/** The gRPC client for Pulumi's resource monitor. `getChannel` is optional because Pulumi's test mocks lack it. */
interface Monitor {
    getChannel?(): { getConnectivityState(tryToConnect: boolean): number };
}

/** Runs `work` with a signal that aborts when the Pulumi engine shuts down or is killed, or when `stop` is aborted. */
export async function whileEngineRuns<T>(
    work: (signal: AbortSignal) => Promise<T>,
    stop = new AbortController(),
): Promise<T> {
    const channel = (pulumi.runtime.getMonitor() as Monitor | undefined)?.getChannel?.();
    const timer = setInterval(() => {
        if (channel !== undefined && channel.getConnectivityState(false) !== connected) {
            stop.abort(new Error("the operation was cancelled because the update has ended"));
        }
    }, 200);
    setMaxListeners(0, stop.signal);
    try {
        return await work(stop.signal);
    } finally {
        clearInterval(timer);
    }
}
