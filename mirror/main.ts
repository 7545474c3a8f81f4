import { json } from "node:stream/consumers";
import { parseConfig } from "../config";
import type { ClusterConfig } from "../config/clusterConfig";
import { projectName } from "../config/projectName";
import { messageOf } from "../config/values/readers";
import { runCommand } from "../status/command";
import { checkImages, checkMirrors } from "./check";
import { addFile, checksumsIn, isIntact } from "./fillFolder";
import { architecturesOf, neededFiles, neededImages, usesFolder } from "./needs";
import { help, type Options, readOptions } from "./options";
import { pushImage } from "./pushImage";
import { registryAt } from "./registry";

async function main([stack = "", ...args]: readonly string[]): Promise<number> {
    if (args.includes("--help")) {
        console.log(help);
        return 0;
    }
    const options = readOptions(args);
    const config = await readConfig(stack);
    if (usesFolder(config)) {
        throw new Error(
            `the machines of stack ${stack} take their software from a folder; see docs/closed-networks.md`,
        );
    }
    if (config.mirror === undefined && neededImages(config).every(({ mirrors }) => mirrors.length === 0)) {
        throw new Error(
            `stack ${stack} has no mirror, and no registryMirrors for its images; see docs/closed-networks.md`,
        );
    }
    if (!options.onlyChecks) {
        await addFiles(config, options);
        await addImages(config, options);
    }
    return report(config, options);
}

/** From `pulumi config --json --show-secrets` on stdin. */
async function readConfig(stack: string): Promise<ClusterConfig> {
    // Its form is the CLI's contract.
    const given = (await json(process.stdin)) as Record<string, { value?: string }>;
    const prefix = `${projectName}:`;
    const own = Object.entries(given).filter(([key]) => key.startsWith(prefix));
    return parseConfig(
        stack,
        Object.fromEntries(own.map(([key, { value = "" }]) => [key.slice(prefix.length), value])),
    );
}

async function addFiles(config: ClusterConfig, { into, from, architectures }: Options): Promise<void> {
    if (into === undefined) {
        return;
    }
    const files = neededFiles(config, architectures ?? architecturesOf(config, [...checksumsIn(from ?? into).keys()]));
    for (const file of files.filter((each) => !isIntact(into, each))) {
        await add(file.path, () => addFile(file, { into, from }));
    }
}

async function addImages(config: ClusterConfig, options: Options): Promise<void> {
    for (const image of (await checkImages(config)).missing) {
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
        into === undefined ? "--into FOLDER adds files to the web server's folder" : `copy ${into} to the web server`;
    const lines = [
        ...(config.mirror === undefined ? ["files come from their vendors: the key mirror is not set"] : []),
        ...unmirrored.map(({ name, registry }) => `${name} comes from its vendor: registryMirrors has no ${registry}`),
        ...missing,
        ...unchecked,
        ...(missing.some((line) => line.startsWith("mirror:")) ? [repair] : []),
        ...(missing.length + unchecked.length === 0
            ? [`the mirrors lack nothing for Kubernetes ${config.kubernetesVersion}`]
            : []),
    ];
    console.log(lines.join("\n"));
    if (missing.length > 0) {
        return 1;
    }
    return unchecked.length > 0 ? 2 : 0;
}

runCommand(main);
