import type { Architecture } from "../../../base/software";
import { softwareOfAddons } from "../../setup/addons";
import { downloadAddons, downloadKubernetes } from "../../setup/downloadMirror";
import { localMirror } from "../../setup/mirrorFolder";
import { planWork } from "../../setup/plan";
import { prepareMachines, preparePlatform } from "../../setup/platform";
import { withProgress } from "../../setup/progress";
import { kubernetesSoftware, overridesOf, softwareList, versionOrDefault } from "../../setup/softwareList";
import { announceSource, chooseSource } from "../../setup/source";
import type { SourceOptions } from "../../setup/sourceOptions";
import { downloadTarget } from "../../setup/system";
import { useToolchain } from "../../setup/toolchain";
import { readSummary } from "../../stack/missingState";
import { runForeground } from "../../stack/process";
import { putBuiltPluginsOnPath } from "../../stack/pulumiHome";
import type { Stack } from "../../stack/stack";

export interface PrepareOptions extends SourceOptions {
    readonly kubernetes?: readonly string[];
    readonly pluginsOnPath?: true;
    readonly addons?: true;
    readonly download?: true;
    readonly withoutImages?: true;
    readonly listSoftware?: Architecture;
}

/** Installs missing tools on this computer. If `program` is given, runs it and returns its exit code. */
export async function prepare(
    stack: Stack,
    options: PrepareOptions,
    [program, ...args]: readonly string[],
): Promise<number> {
    const { kubernetes = [], listSoftware } = options;
    const version = versionOrDefault(kubernetes[0] ?? "");
    const summary = readSummary(stack, "");
    // A mirror may serve running clusters, which have the baseline, as well as new ones.
    const choices = [{}, overridesOf({ ...summary, kubernetesVersion: version })];
    const ofAddons = (architecture: Architecture) => softwareOfAddons(summary, architecture, choices);
    if (listSoftware !== undefined) {
        console.log(
            softwareList(options.addons ? ofAddons(listSoftware) : kubernetesSoftware(version, listSoftware, choices)),
        );
        return 0;
    }
    if (options.download) {
        await (options.addons
            ? downloadAddons(ofAddons(downloadTarget().architecture))
            : downloadKubernetes(version, choices, options.withoutImages !== true));
        console.log(localMirror());
        return 0;
    }
    const source = await chooseSource(summary, options.source);
    announceSource(source, summary);
    await withProgress((await planWork(source, summary)).work, async () => {
        await useToolchain(source);
        await preparePlatform(source, summary);
    });
    if (kubernetes.length > 0) {
        await prepareMachines(source, kubernetes);
    }
    if (options.pluginsOnPath) {
        putBuiltPluginsOnPath();
    }
    return program === undefined ? 0 : runForeground(program, args);
}
