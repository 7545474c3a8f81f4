import { readFileSync } from "node:fs";
import { join } from "node:path";
import { software } from "../../base/software";
import { ApiClient } from "../e2e/support/apiClient";
import { Traffic } from "../e2e/support/traffic";
import type { Copy } from "./commands";
import { secondsOfPhases, type TimedEvent } from "./phases";
import type { Change } from "./summary";

const lowPriority = join(__dirname, "..", "e2e", "support", "low-priority.sh");

/** Changes an API server flag in each round. Clears `replace`, so that the same node can be replaced again. */
export function changeFlag(copy: Copy, round: number): Promise<Change> {
    const apiServerExtraArgs = { "max-requests-inflight": String(500 + round) };
    return underTraffic(copy, "one flag of the API server", { apiServerExtraArgs, replace: undefined });
}

/** Replaces the first control plane. */
export function replaceFirst(copy: Copy): Promise<Change> {
    return underTraffic(copy, "the first control plane replaced", { replace: ["control-plane-1"] });
}

/** Upgrades the cluster to the default version. */
export function upgrade(copy: Copy, from: string): Promise<Change> {
    return underTraffic(copy, `upgraded from ${from}`, { kubernetesVersion: software.kubernetes });
}

async function underTraffic(copy: Copy, what: string, settings: Readonly<Record<string, unknown>>): Promise<Change> {
    const kubeconfig = join(copy.folder, "kubeconfig");
    const save = `umask 077; "$0" stack output kubeconfig --show-secrets >"$1"`;
    await copy.run(["bash", "-c", save, copy.pulumi, kubeconfig]);
    copy.configure(settings);
    const log = join(copy.folder, "events");
    const traffic = await Traffic.start(new ApiClient(kubeconfig));
    const update = copy.timed(what, [lowPriority, "env", "PULUMI_DEBUG_COMMANDS=true", ...copy.up, "--event-log", log]);
    await Promise.allSettled([update]);
    const { reads, writes } = await traffic.stop();
    const seconds = await update;
    const events = readFileSync(log, "utf8").trim().split("\n");
    const [calls, failed] = [reads.calls + writes.calls, reads.failed + writes.failed];
    console.error(`  ${failed} of ${calls} calls failed`, { reads: reads.reasons, writes: writes.reasons });
    return {
        what,
        seconds,
        phases: secondsOfPhases(events.map((line) => JSON.parse(line) as TimedEvent)),
        calls,
        failed,
        longestGapSeconds: Math.max(reads.longestGapSeconds, writes.longestGapSeconds),
    };
}
