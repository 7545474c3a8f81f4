import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder } from "../stack/files";
import { say } from "./progress";

/** Runs `action` while no other process fills the cache. Scripts take the same lock with `lock_cache`. Needs Linux. */
export async function withCacheLock(action: () => Promise<void>): Promise<void> {
    mkdirSync(cacheFolder(), { recursive: true });
    // The lock belongs to the open file, so it outlives flock, and ends when the file is closed or this process dies.
    const file = openSync(join(cacheFolder(), "lock"), "w");
    try {
        if (!(await flock(file, "--nonblock"))) {
            say(`another run is filling ${cacheFolder()}; waiting for that run to finish`);
            if (!(await flock(file))) {
                throw new Error(`${join(cacheFolder(), "lock")} could not be locked`);
            }
        }
        await action();
    } finally {
        closeSync(file);
    }
}

async function flock(file: number, ...flags: readonly string[]): Promise<boolean> {
    const child = spawn("flock", [...flags, "3"], { stdio: ["ignore", "ignore", "inherit", file] });
    await once(child, "close").catch(() => Promise.reject(new Error("flock is not on PATH; install util-linux")));
    return child.exitCode === 0;
}
