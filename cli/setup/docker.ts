import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { ReportedError } from "../stack/command";
import { capture } from "../stack/process";
import { isLinux, requireLocalSupport } from "./system";

/** Installs and starts Docker if needed. Fails if this Docker cannot run the machines of platform `local`. */
export async function ensureDocker(): Promise<void> {
    requireLocalSupport();
    await call("ensure_docker");
}

/** Whether a Docker daemon responds. */
export async function isDockerRunning(): Promise<boolean> {
    return (await capture("docker", ["info"])).exitCode === 0;
}

/** Stops the daemon that `ensureDocker` started, unless it still has containers. */
export async function stopOwnDocker(): Promise<void> {
    if (isLinux()) {
        await call("stop_docker_daemon");
    }
}

/**
 * Lists the problems that prevent Docker from running the machine containers. If `localSshPort` is unset, also checks
 * that container IPs are reachable from this computer.
 */
export async function dockerProblems(hasSshPort: boolean): Promise<string[]> {
    const output = await call(hasSshPort ? "docker_problem" : "docker_problem; route_problem");
    return output.split("\n").filter((line) => line !== "");
}

/** Calls functions of scripts/docker.sh, which print their own errors. */
async function call(functions: string): Promise<string> {
    const program = `source "$1/cache.sh"; source "$1/docker.sh"; ${functions}`;
    const args = ["-euo", "pipefail", "-c", program, "bash", join(packageRoot, "scripts")];
    const { exitCode, stdout } = await capture("bash", args, { showsErrors: true });
    if (exitCode !== 0) {
        throw new ReportedError(1);
    }
    return stdout;
}
