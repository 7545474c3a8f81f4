import { existsSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../../config/values/readers";
import { ensureDocker, isDockerRunning, stopOwnDocker } from "../../setup/docker";
import { announceSource, chooseSource } from "../../setup/source";
import type { SourceOptions } from "../../setup/sourceOptions";
import { useToolchain } from "../../setup/toolchain";
import { builtInBackend, useBackend, usesBuiltInBackend, usesTrialPassphrase } from "../../stack/backend";
import { isConfirmed, shouldAsk } from "../../stack/confirm";
import { docker, dockerObjects } from "../../stack/dockerObjects";
import { ensureStack, hasStack, withoutSalt } from "../../stack/ensureStack";
import { removeExampleStacks } from "../../stack/exampleStacks";
import { cacheFolder, readIfPresent, replaceFile } from "../../stack/files";
import { undoMerge } from "../../stack/kubeconfig/merge";
import { readSummary, refuseMissingState } from "../../stack/missingState";
import { pulumiOutput, runPulumi } from "../../stack/pulumi";
import { recoverFromKill } from "../../stack/recover";
import { requireProgram, type Stack } from "../../stack/stack";
import type { StackSummary } from "../../stack/summary";
import { archiveFiles, keptInPulumiCloud, needsArchive, removeFiles, savedStateFile, saveState } from "./archive";
import { removeStackOnly } from "./keepCluster";
import { refuseLoadBalancers } from "./loadBalancers";

export interface DestroyOptions extends SourceOptions {
    readonly yes?: true;
    readonly dryRun?: true;
    readonly keepCluster?: true;
}

/**
 * Destroys the cluster, removes the Pulumi stack and deletes the stack's files. If `needsArchive` returns true, the
 * files are archived first.
 */
export async function destroy(stack: Stack, options: DestroyOptions): Promise<number> {
    requireProgram(stack, "destroy");
    const found = await findStack(stack, options);
    if (found === undefined) {
        console.error(`no Pulumi state was found for stack ${stack.name}, so Pulumi has nothing to destroy`);
    }
    const summary = found ?? readSummary(stack, "");
    const keepsCluster = shouldKeepCluster(summary, options);
    // With `npm run SCRIPT --dry-run`, npm does not pass the flag on. It sets npm_config_dry_run instead.
    if (options.dryRun === true || process.env["npm_config_dry_run"] === "true") {
        if (found !== undefined && keepsCluster) {
            console.log(`stack ${stack.name} would be archived and removed; its cluster would keep running`);
        } else if (found !== undefined) {
            await runPulumi(stack, ["destroy", "--preview-only", "--suppress-outputs"]);
        }
        console.log("dry run: nothing was destroyed");
        return 0;
    }
    if (found !== undefined) {
        await (keepsCluster
            ? removeStackOnly(stack, found, options.yes === true)
            : destroyResources(stack, found, options));
    }
    if (existsSync(stack.folder)) {
        await removeUnrecordedContainers(stack, summary);
        await undoMerge(stack, keepsCluster || found === undefined).catch((error: unknown) => {
            console.error(`warning: the cluster was not removed from your kubeconfig: ${messageOf(error)}`);
        });
        if (needsArchive(stack, summary)) {
            archiveFiles(stack, found !== undefined, keepsCluster);
        }
        removeFiles(stack);
    }
    if (keepsCluster) {
        console.log(
            "no machine was changed, and the cluster keeps running; to manage it again, see docs/tasks/adopt.md",
        );
        return 0;
    }
    if (await isDockerRunning()) {
        await stopOwnDocker();
    }
    console.log(`done; downloaded software remains cached in ${cacheFolder()}`);
    return 0;
}

/**
 * Whether to remove only the stack and leave the cluster running. True with --keep-cluster. Also true if the stack has
 * not finished adopting an existing cluster, because `pulumi destroy` would reset the machines adopted so far.
 */
function shouldKeepCluster({ platform, isAdopting }: StackSummary, { keepCluster }: DestroyOptions): boolean {
    // `npm stop` runs this command. npm does not pass --keep-cluster on; it sets npm_config_keep_cluster instead.
    const isAsked = keepCluster === true || process.env["npm_config_keep_cluster"] === "true";
    if (isAsked && platform !== "hosts") {
        throw new Error(
            `--keep-cluster requires platform: hosts, but this stack has platform: ${platform}; nothing was changed`,
        );
    }
    return isAsked || (isAdopting === true && platform === "hosts");
}

/**
 * Summarizes the stack to destroy; undefined if the Pulumi backend does not have it. Throws if the stack has protected
 * resources.
 */
async function findStack(stack: Stack, options: DestroyOptions): Promise<StackSummary | undefined> {
    if (!existsSync(stack.folder) && usesBuiltInBackend(stack)) {
        return undefined;
    }
    // An interrupted destroy may have removed the stack already, after saving a backup of the state. If that backup
    // exists, a missing state is not an error.
    if (!existsSync(savedStateFile(stack))) {
        refuseMissingState(stack);
    }
    const configured = readSummary(stack, "");
    const source = await chooseSource(configured, options.source);
    announceSource(source, configured);
    await useToolchain(source);
    useBackend(stack);
    if (!(await hasStack(stack))) {
        return undefined;
    }
    await ensureStack(stack, "find");
    const summary = readSummary(stack, await pulumiOutput(stack, ["stack", "export"]));
    // Refuse early: Pulumi would delete unprotected resources before failing at a protected one.
    if (summary.protectedResources !== "") {
        throw new Error(
            `stack ${stack.name} was not destroyed, because these resources are protected: ${summary.protectedResources}. Set "deletionProtection: false" and apply it with npm start. If you protected them by hand, use npm run pulumi -- state unprotect`,
        );
    }
    return summary;
}

async function destroyResources(stack: Stack, summary: StackSummary, { yes }: DestroyOptions): Promise<void> {
    if (summary.platform === "local") {
        await ensureDocker();
    } else if (summary.platform === "aws") {
        await refuseLoadBalancers(stack, summary.clusterName || stack.name);
    }
    const question =
        `This destroys the cluster of stack ${stack.qualifiedName} on platform ${summary.platform}, including etcd's data and the snapshots on its machines. No backup is taken; to take one, run npm run backup first.\n` +
        `Type the stack's name, ${stack.name}, to destroy it:`;
    if (shouldAsk(summary, yes === true) && !(await isConfirmed(question, stack.name))) {
        throw new Error("not confirmed, so nothing was destroyed");
    }
    await recoverFromKill(stack);
    const isArchived = needsArchive(stack, summary);
    if (isArchived && summary.resources > 0) {
        saveState(stack, await pulumiOutput(stack, ["stack", "export"]));
    }
    await runPulumi(stack, ["destroy", "--yes", "--skip-preview"]);
    await removeExampleStacks(stack);
    if (isArchived && summary.secretsProvider === "service") {
        console.log(keptInPulumiCloud);
    } else {
        await runPulumi(stack, ["stack", "rm", "--yes", "--preserve-config"]);
    }
    // A built-in backend in the same folder may need the passphrase too.
    if (!isArchived && usesTrialPassphrase(stack) && !existsSync(builtInBackend(stack))) {
        // The salt goes first: without its passphrase, it would block the next stack.
        replaceFile(stack.file, withoutSalt(readIfPresent(stack.file)), statSync(stack.file).mode);
        rmSync(join(stack.folder, "passphrase"), { force: true });
    }
}

/**
 * Removes containers and networks that an interrupted `pulumi up` created but never saved in the Pulumi state.
 * Call this only if `.state/STACK` shows that the stack was used in this git checkout. Another checkout may have a
 * cluster of the same name.
 */
async function removeUnrecordedContainers(stack: Stack, { platform, clusterName }: StackSummary): Promise<void> {
    if (platform !== "local" || !(await isDockerRunning())) {
        return;
    }
    const removals = [
        ["containers", ["rm", "--force", "--volumes"]],
        ["networks", ["network", "rm"]],
    ] as const;
    for (const [kind, remove] of removals) {
        const ids = await dockerObjects(kind, clusterName || stack.name);
        if (ids.length > 0) {
            await docker(...remove, ...ids);
        }
    }
}
