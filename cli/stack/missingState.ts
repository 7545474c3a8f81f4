import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { backendProblem, builtInBackend, checkpointFile, lastArchive, usesBuiltInBackend } from "./backend";
import { readIfPresent } from "./files";
import { stackText } from "./settings";
import type { Stack } from "./stack";
import { parseState } from "./state";
import { type StackSummary, summarize } from "./summary";

/** Summarizes Pulumi.STACK.yaml and the Pulumi state (by default from `.state/STACK`), without running Pulumi. */
export function readSummary(stack: Stack, state: string = readCheckpoint(stack)): StackSummary {
    return summarize(existsSync(stack.file) ? stackText(stack) : undefined, parseState(state));
}

function readCheckpoint(stack: Stack): string {
    const file = checkpointFile(stack);
    return file?.endsWith(".gz") === true ? gunzipSync(readFileSync(file)).toString() : readIfPresent(file ?? "");
}

/**
 * Detects a lost Pulumi state. If a stack has no state, but has a kubeconfig or encrypted config values, it probably
 * has a cluster. Returns a description of what was found, if anything. Encrypted values do not count after a `destroy`,
 * because that command leaves them in Pulumi.STACK.yaml.
 */
export function signOfLostState(stack: Stack): string | undefined {
    if (readIfPresent(join(stack.folder, "kubeconfig")) !== "") {
        return `${stack.folder}/kubeconfig exists from an earlier deployment`;
    }
    const keys = existsSync(lastArchive(stack)) ? "" : readSummary(stack, "").encryptedKeys;
    return keys === "" ? undefined : `Pulumi.${stack.name}.yaml has encrypted values (${keys})`;
}

/**
 * Throws if the Pulumi state has disappeared from `.state/STACK`. Call this before `useBackend` and `ensureStack`,
 * which would create a new passphrase and an empty state.
 */
export function refuseMissingState(stack: Stack): void {
    if (!usesBuiltInBackend(stack) || checkpointFile(stack) !== undefined || backendProblem(stack) !== undefined) {
        return;
    }
    const sign = signOfLostState(stack);
    if (sign !== undefined) {
        throw new Error(
            `the state of stack ${stack.name} is missing: it is not in ${builtInBackend(stack)}. The stack may still have a cluster, because ${sign}. Nothing was changed. Restore ${stack.folder} from a backup, or log in to the backend that has the stack (docs/tasks/state.md). ${withoutBackup(stack)}`,
        );
    }
}

function withoutBackup(stack: Stack): string {
    return readSummary(stack, "").platform === "hosts"
        ? "If there is no state to restore, create an empty one with `npm run pulumi -- stack init`. Then set all secrets again, such as the SSH private key: `npm run pulumi -- config set --secret hostsKey < FILE`. If the cluster is still running, import it with `npm run adopt` (docs/tasks/adopt.md)"
        : "If this stack really has no cluster, create an empty state with `npm run pulumi -- stack init`. Then set the stack's secret config values again";
}
