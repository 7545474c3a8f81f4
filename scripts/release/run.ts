import { spawnSync } from "node:child_process";
import { RunError } from "@pulumi/pulumi";

/** Returns a command's stdout. If the command fails, throws an error that contains `failure` and the stderr text. */
export function run(
    [file, ...args]: readonly [string, ...string[]],
    { failure, folder }: { failure: string; folder?: string },
): string {
    const { status, stdout, stderr, error } = spawnSync(file, args, { cwd: folder, encoding: "utf8" });
    if (status !== 0) {
        throw new RunError(`${failure}:\n${(error?.message ?? stderr).trim().replace(/^/gm, "  ")}`);
    }
    return stdout;
}
