import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { onExit } from "signal-exit";
import { resultsPath } from "../../base/resultsPath";
import type { Cluster } from "./cluster";
import { makePrivateFolder, replaceFile } from "./files";
import { proxyCommand } from "./ssh";
import { revealAgent } from "./sshAgent";
import { makeStackFolder, type Stack } from "./stack";

/**
 * Writes the kubeconfig, the SSH keys and known_hosts to `.state/STACK`, and returns that folder. If pulumi-kubeadm is
 * used as a component in another Pulumi project, uses a private temporary folder instead, which is removed on exit.
 */
export function writeClusterFiles(stack: Stack, cluster: Cluster): string {
    const folder = stack.isProgram ? resultsFolder(stack, cluster) : temporaryFolder();
    const bastion = cluster.machines.find((machine) => machine.bastion !== undefined)?.bastion;
    const usesAgent = cluster.loginKey === "";
    const files = {
        kubeconfig: cluster.kubeconfig,
        "login-key": usesAgent ? undefined : cluster.loginKey,
        "admin-key": cluster.adminKey,
        known_hosts: cluster.knownHosts,
        "proxy-command": stack.isProgram && bastion ? proxyCommand(bastion, `.state/${stack.name}/`) : undefined,
    };
    if (usesAgent) {
        rmSync(join(folder, "login-key"), { force: true });
        // The machines were deployed with the SSH agent, so use it even if the stack's config now sets an SSH key.
        revealAgent();
    }
    if (bastion === undefined) {
        rmSync(join(folder, "proxy-command"), { force: true });
    }
    for (const [name, content] of Object.entries(files)) {
        if (content !== undefined) {
            replaceFile(join(folder, name), content.replace(/\n*$/, "\n"));
        }
    }
    return folder;
}

/** Creates a private folder that is removed on exit. */
export function temporaryFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-"));
    removeAtExit(folder);
    return folder;
}

/** Removes a folder when this process exits, even if the exit is caused by a signal. */
export function removeAtExit(folder: string): void {
    onExit(() => {
        rmSync(folder, { recursive: true, force: true });
    });
}

/** Creates and returns the folder for a cluster's backups and reports. */
export function resultsFolder(stack: Stack, { component }: Pick<Cluster, "component">): string {
    makeStackFolder(stack);
    const folder = join(stack.folder, resultsPath(component));
    makePrivateFolder(folder);
    return folder;
}

/**
 * Formats a path for display: relative if the working directory is the project's folder, otherwise absolute. Either
 * way, the user can paste the result into a shell command or into the config key `restoreFrom`.
 */
export function displayPath({ project }: Stack, path: string): string {
    return process.cwd() === project ? relative(project, path) : path;
}
