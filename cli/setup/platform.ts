import { messageOf } from "../../config/values/readers";
import { isOnPath } from "../stack/pulumiHome";
import type { StackSummary } from "../stack/summary";
import { addonSetup } from "./addons";
import { ensureDocker } from "./docker";
import { planScript, runScript, type ScriptCall, type ScriptPlan } from "./script";
import { softwareList, versionOrDefault } from "./softwareList";
import type { Source } from "./source";
import { downloadTarget, isLinux, needsLocalMachines, requireLocalSupport } from "./system";

const machineImage = { path: "scripts/machine-image.sh" };

/**
 * Installs OpenSSH on this computer if it is missing. For platform `local`, also sets up Docker and builds the Docker
 * image that the machines run.
 */
export async function preparePlatform(source: Source, summary: StackSummary): Promise<void> {
    if (!isOnPath("ssh-agent")) {
        if (!isLinux()) {
            throw new Error("ssh-agent is not on PATH; install OpenSSH");
        }
        await runScript({ path: "scripts/install-packages.sh", args: ["openssh-client"] });
    }
    if (needsLocalMachines(summary)) {
        const { calls, problems } = addonSetup(source, summary);
        if (problems.length > 0) {
            throw new Error(problems.join("\n"));
        }
        await ensureDocker();
        await prepareMachines(source, [summary.kubernetesVersion], calls);
    }
}

/**
 * For platform `local`: caches the given Kubernetes versions and addons on this computer, then builds the Docker image
 * that the machines run.
 */
export async function prepareMachines(
    source: Source,
    versions: readonly string[],
    addons: readonly ScriptCall[] = [],
): Promise<void> {
    requireLocalSupport();
    for (const call of [...versions.map((version) => fillMirror(source, version)), ...addons]) {
        await runScript(call);
    }
    // Check Docker again, because a concurrent `destroy` of another stack may have stopped the idle daemon.
    await ensureDocker();
    await runScript(machineImage);
}

/** What `preparePlatform` would download or build. */
export async function planPlatform(source: Source, summary: StackSummary): Promise<ScriptPlan[]> {
    if (!needsLocalMachines(summary)) {
        return [];
    }
    requireLocalSupport();
    const { calls, problems } = addonSetup(source, summary);
    const plans = await Promise.all([
        planMirror(source, summary.kubernetesVersion),
        ...[...calls, machineImage].map(planScript),
    ]);
    return [...plans, { work: [], problems }];
}

/**
 * Lists the downloads or builds needed to add a Kubernetes version to the local mirror. Returns errors, such as an
 * unsupported version, instead of throwing them.
 */
async function planMirror(source: Source, version: string): Promise<ScriptPlan> {
    try {
        return await planScript(fillMirror(source, version));
    } catch (error) {
        return { work: [], problems: [messageOf(error)] };
    }
}

function fillMirror({ mode }: Source, version: string): ScriptCall {
    if (mode === "offline") {
        return { path: "offline/build-mirror.sh", args: [versionOrDefault(version)] };
    }
    const env = { PULUMI_KUBEADM_SOFTWARE: softwareList(version, downloadTarget().architecture) };
    return { path: "scripts/download-mirror.sh", env };
}
