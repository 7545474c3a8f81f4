import { platforms } from "../../../components/platforms/platforms";
import { parseConfig } from "../../../config";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { projectName } from "../../../config/projectName";
import { withRunningDefaults } from "../../../config/runningDefaults";
import { messageOf } from "../../../config/values/readers";
import { checksumsIn, isIntact } from "../../setup/mirrorFolder";
import { chooseSource } from "../../setup/source";
import { useToolchain } from "../../setup/toolchain";
import { useBackend } from "../../stack/backend";
import { ensureStack, requireStackFile } from "../../stack/ensureStack";
import { readSummary, refuseMissingState } from "../../stack/missingState";
import { configFlags, pulumiOutput } from "../../stack/pulumi";
import { useInstalledPulumi } from "../../stack/pulumiHome";
import type { Stack } from "../../stack/stack";
import { parseState } from "../../stack/state";
import { factsOfProgram } from "../../stack/summary";
import { checkMirrors } from "../../../components/mirror/check";
import { addFile } from "./fillFolder";
import { architecturesOf, neededFiles, neededImages, usesFolder } from "../../../components/mirror/needs";
import { type GivenOptions, type Options, readOptions } from "./options";
import { imagesToPush } from "./imagesToPush";
import { pushImage } from "./pushImage";
import { registryAt } from "../../../components/mirror/registry";

/** Adds missing files and images to the stack's file mirror and registry mirrors, then checks those mirrors. */
export async function mirror(stack: Stack, given: GivenOptions): Promise<number> {
    const options = readOptions(given);
    const config = await readConfig(stack);
    if (usesFolder(config)) {
        throw new Error(
            `the machines of stack ${stack.name} get their software from a folder, but this command supports only mirrors that are web servers or registries; see docs/closed-networks.md`,
        );
    }
    if (config.mirror === undefined && neededImages(config).every(({ mirrors }) => mirrors.length === 0)) {
        throw new Error(
            `stack ${stack.name} has no mirror for the cluster's software; set the config key "mirror" for files, or "registryMirrors" for images (docs/closed-networks.md)`,
        );
    }
    if (!options.onlyChecks) {
        await addFiles(config, options);
        await addImages(config, options);
    }
    return report(config, options);
}

async function readConfig(stack: Stack): Promise<ClusterConfig> {
    if (!stack.isProgram) {
        throw new Error(
            "the mirror command reads a stack file and cannot see the KubeadmCluster arguments in your own Pulumi program; create a separate project from the pulumi-kubeadm template, put the same settings in its stack file, and run the command there (docs/closed-networks.md)",
        );
    }
    requireStackFile(stack);
    refuseMissingState(stack);
    // Download Pulumi if it is missing. Bypass the stack's mirror, because it may still be empty.
    if (!useInstalledPulumi()) {
        await useToolchain(await chooseSource({ ...readSummary(stack, ""), mirror: "" }));
    }
    useBackend(stack);
    await ensureStack(stack, "find");
    const running = factsOfProgram(parseState(await pulumiOutput(stack, ["stack", "export"])).resources);
    const json = await pulumiOutput(stack, ["config", "--json", "--show-secrets", ...configFlags(stack)]);
    const given = JSON.parse(json) as Record<string, { value?: string }>;
    const prefix = `${projectName}:`;
    const own = Object.entries(given).filter(([key]) => key.startsWith(prefix));
    const values = Object.fromEntries(own.map(([key, { value = "" }]) => [key.slice(prefix.length), value]));
    return parseConfig(platforms, stack.name, withRunningDefaults(values, running));
}

async function addFiles(config: ClusterConfig, { into, from, architectures }: Options): Promise<void> {
    if (into === undefined) {
        return;
    }
    const files = neededFiles(config, architectures ?? architecturesOf(config, [...checksumsIn(from ?? into).keys()]));
    for (const file of files) {
        if (!(await isIntact(into, file.path))) {
            await add(file.path, () => addFile(file, { into, from }));
        }
    }
}

async function addImages(config: ClusterConfig, options: Options): Promise<void> {
    for await (const image of imagesToPush(config)) {
        await add(image.name, () => pushImage(image, registryAt(image.mirrors[0] ?? "", config), options));
    }
}

async function add(name: string, work: () => Promise<void>): Promise<void> {
    console.log(`adding ${name}`);
    await work().catch((error: unknown) => {
        throw new Error(`${name} was not added: ${messageOf(error)}`);
    });
}

async function report(config: ClusterConfig, { architectures, into }: Options): Promise<number> {
    const { missing, unchecked } = await checkMirrors(config, architectures);
    const unmirrored = neededImages(config).filter(({ mirrors }) => mirrors.length === 0);
    const repair =
        into === undefined
            ? "to add the missing files, run again with --into FOLDER, the folder that the web server serves"
            : `copy ${into} to the mirror's web server`;
    const lines = [
        ...(config.mirror === undefined ? ["files are downloaded from upstream: the `mirror` key is not set"] : []),
        ...unmirrored.map(
            ({ name, registry }) => `${name} is pulled from upstream: registryMirrors has no entry for ${registry}`,
        ),
        ...missing,
        ...unchecked,
        ...(missing.some((line) => line.startsWith("mirror:")) ? [repair] : []),
        ...(missing.length + unchecked.length === 0
            ? [`the mirrors are complete for Kubernetes ${config.kubernetesVersion}`]
            : []),
    ];
    console.log(lines.join("\n"));
    if (missing.length > 0) {
        return 1;
    }
    return unchecked.length > 0 ? 2 : 0;
}
