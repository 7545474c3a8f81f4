import { type Overrides } from "../../base/overrides";
import { defaultOverrides } from "../../config/software";
import { messageOf } from "../../config/values/readers";
import { isOnPath } from "../stack/pulumiHome";
import type { StackSummary } from "../stack/summary";
import { type AddonSetup, addonSetup } from "./addons";
import { ensureDocker } from "./docker";
import { downloadAddons, downloadKubernetes, planAddons, planKubernetes } from "./downloadMirror";
import { planScript, runScript, type ScriptCall, type ScriptPlan } from "./script";
import { noSoftware, overridesOf, versionOrDefault } from "./softwareList";
import type { Source } from "./source";
import { isLinux, needsLocalMachines, requireLocalSupport } from "./system";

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
        const addons = addonSetup(source, summary);
        if (addons.problems.length > 0) {
            throw new Error(addons.problems.join("\n"));
        }
        await ensureDocker();
        await prepareMachines(source, [summary.kubernetesVersion], addons, overridesOf(summary));
    }
}

/**
 * For platform `local`: caches the given Kubernetes versions and addons on this computer, then builds the Docker image
 * that the machines run. Without `overrides`, caches both the baseline and the recommended software.
 */
export async function prepareMachines(
    source: Source,
    versions: readonly string[],
    addons: AddonSetup = { downloads: noSoftware, builds: [], problems: [] },
    overrides?: Overrides,
): Promise<void> {
    requireLocalSupport();
    for (const version of versions.map(versionOrDefault)) {
        const choices = overrides === undefined ? [{}, defaultOverrides(version)] : [overrides];
        await (source.mode === "offline" ? runScript(buildMirror(version)) : downloadKubernetes(version, choices));
    }
    for (const build of addons.builds) {
        await runScript(build);
    }
    await downloadAddons(addons.downloads);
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
    const { downloads, builds, problems } = addonSetup(source, summary);
    const version = versionOrDefault(summary.kubernetesVersion);
    const plans = await Promise.all([
        source.mode === "offline"
            ? planScript(buildMirror(version))
            : planDownloads(() => planKubernetes(version, [overridesOf(summary)])),
        planDownloads(() => planAddons(downloads)),
        ...[...builds, machineImage].map(planScript),
    ]);
    return [...plans, { work: [], problems }];
}

/** Returns errors, such as an unsupported Kubernetes version, as problems instead of throwing them. */
async function planDownloads(plan: () => string[] | Promise<string[]>): Promise<ScriptPlan> {
    try {
        return { work: await plan(), problems: [] };
    } catch (error) {
        return { work: [], problems: [messageOf(error)] };
    }
}

function buildMirror(version: string): ScriptCall {
    return { path: "offline/build-mirror.sh", args: [version] };
}
