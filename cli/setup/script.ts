import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { ReportedError } from "../stack/command";
import { capture } from "../stack/process";

/** An invocation of a bash script in this package. These scripts run only on Linux. */
export interface ScriptCall {
    /** Relative to the package's root. */
    readonly path: string;
    readonly args?: readonly string[];
    readonly env?: Readonly<Record<string, string>>;
}

/** The downloads and builds that a setup script would run, or the reason why the script cannot run. */
export interface ScriptPlan {
    readonly work: readonly string[];
    readonly problems: readonly string[];
}

/** Runs a script, which prints its own errors, and returns its output. */
export async function runScript({ path, args = [], env = {} }: ScriptCall): Promise<string> {
    const { exitCode, stdout } = await capture("bash", [join(packageRoot, path), ...args], { env, showsErrors: true });
    if (exitCode !== 0) {
        throw new ReportedError(1);
    }
    return stdout.trim();
}

/** Runs a script in plan mode (ONLY_PLAN) to list the tasks that it would do. See `planned` in scripts/progress.sh. */
export async function planScript({ path, args = [], env = {} }: ScriptCall): Promise<ScriptPlan> {
    const options = { env: { ...env, ONLY_PLAN: "yes" } };
    const { exitCode, stdout, stderr } = await capture("bash", [join(packageRoot, path), ...args], options);
    if (exitCode !== 0) {
        return { work: [], problems: [stderr.trim().replaceAll("\n", " ") || `${path} exited with code ${exitCode}`] };
    }
    // The script prints one pending task per line. Skip lines that start with "/": those are paths of cached results.
    return { work: stdout.split("\n").filter((line) => line !== "" && !line.startsWith("/")), problems: [] };
}
