import { existsSync, readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { basename, dirname, join } from "node:path";
import { builtInBackend, usesBuiltInBackend } from "./backend";
import { readIfPresent } from "./files";
import { pulumiOutput } from "./pulumi";
import type { Stack } from "./stack";

/** A lock file of Pulumi's engine. */
export interface Lock {
    readonly pid?: number;
    readonly hostname?: string;
}

interface ExportedState {
    readonly deployment?: {
        readonly resources?: readonly { readonly urn: string; readonly delete?: boolean }[];
        readonly pending_operations?: readonly { readonly type: string; readonly resource: { readonly urn: string } }[];
    };
}

/** Removes the lock, half-written files and pending operations that a killed Pulumi left in `.state/STACK`. */
export async function recoverFromKill(stack: Stack): Promise<void> {
    const files = usesBuiltInBackend(stack) ? filesOf(join(builtInBackend(stack), ".pulumi")) : [];
    const locks = files
        .filter((file) => /\/locks\/organization\/.+\.json$/.test(file) && basename(dirname(file)) === stack.name)
        .map(readLock);
    if (!areAbandoned(locks, hostname(), isRunning)) {
        return;
    }
    console.error(`an earlier run (process ${locks[0]?.pid ?? 0}) was killed; removing its lock with pulumi cancel`);
    for (const file of files.filter((each) => /\.json\..*\.tmp$/.test(each))) {
        rmSync(file, { force: true });
    }
    await pulumiOutput(stack, ["cancel", "--yes"]);
    const state = JSON.parse(await pulumiOutput(stack, ["stack", "export"])) as ExportedState;
    await pulumiOutput(stack, ["stack", "import"], JSON.stringify(withoutPendingOperations(state)));
}

/**
 * Whether every lock belongs to a dead process on this computer. Only then is it safe to run `pulumi cancel`, which
 * removes all of the stack's locks.
 */
export function areAbandoned(locks: readonly Lock[], thisHost: string, runs: (pid: number) => boolean): boolean {
    return (
        locks.length > 0 &&
        locks.every((lock) => lock.pid !== undefined && lock.hostname === thisHost && !runs(lock.pid))
    );
}

/**
 * Removes the pending operations that a killed Pulumi left in its state. This is safe because the script of every
 * Command resource can be rerun. A machine whose deletion was interrupted may no longer exist, so its resource is
 * marked for replacement (Pulumi's `taint` flag), and the next `pulumi up` recreates it.
 */
export function withoutPendingOperations(state: ExportedState): ExportedState {
    const { pending_operations: pending = [], ...deployment } = state.deployment ?? {};
    const deleting = pending.filter(({ type }) => type === "deleting").map(({ resource }) => resource.urn);
    const resources = deployment.resources?.map((resource) =>
        deleting.includes(resource.urn) && /::machines-[^:]+$/.test(resource.urn) && resource.delete !== true
            ? { ...resource, taint: true }
            : resource,
    );
    return { ...state, deployment: { ...deployment, ...(resources === undefined ? {} : { resources }) } };
}

function filesOf(folder: string): string[] {
    const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: "utf8" }) : [];
    return names.map((name) => join(folder, name));
}

/** Parses a lock file. Returns no fields if the file is still being written. */
function readLock(file: string): Lock {
    try {
        return JSON.parse(readIfPresent(file)) as Lock;
    } catch {
        return {};
    }
}

function isRunning(pid: number): boolean {
    try {
        return process.kill(pid, 0);
    } catch (error) {
        return (error as NodeJS.ErrnoException).code === "EPERM";
    }
}
