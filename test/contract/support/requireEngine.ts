import { spawnSync } from "node:child_process";

/** Skips the hook's suite if `pulumi` is not on PATH. */
export function requireEngine(hook: Mocha.Context): void {
    if (spawnSync("pulumi", ["version"]).status !== 0) {
        console.warn("    skipped, since there is no pulumi on PATH");
        hook.skip();
    }
}
