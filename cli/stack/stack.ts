import { existsSync, readdirSync, realpathSync, writeFileSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { parseDocument } from "yaml";
import { withManualPaths } from "../../base/manual";
import { packageRoot } from "../../base/packageRoot";
import { projectName } from "../../config/projectName";
import { makePrivateFolder, readIfPresent, variable } from "./files";
import { capture } from "./process";

/** The stack that a command works on. */
export interface Stack {
    /** The stack's name without its organization, as used in file names. */
    readonly name: string;
    /** The stack name that is passed to Pulumi: `STACK` or `ORGANIZATION/STACK`. */
    readonly qualifiedName: string;
    /** The folder of Pulumi.yaml. */
    readonly project: string;
    /** The path of Pulumi.STACK.yaml. */
    readonly file: string;
    /**
     * The folder `.state/STACK`, which holds backups and credentials. It also holds the Pulumi state and passphrase,
     * unless the user chose a backend, for example with `pulumi login`.
     */
    readonly folder: string;
    /**
     * True if the project runs this package's ready-made Pulumi program; the CLI then manages Pulumi and the backend.
     * False for a user's own program that uses the KubeadmCluster component.
     */
    readonly isProgram: boolean;
    /** The value of `--cluster`, which selects a cluster in a stack that has several. */
    readonly cluster: string | undefined;
}

export interface StackOptions {
    readonly stack?: string;
    readonly cluster?: string;
}

const projectFiles = ["Pulumi.yaml", "Pulumi.yml"];
const stackName = /^([\w.-]+\/){0,2}(?!\.\.?$)[\w.-]+$/;

/** Finds the project that contains the working directory, and the stack to work on. Changes nothing. */
export async function locateStack(options: StackOptions): Promise<Stack> {
    const projectFile = findProjectFile(process.cwd());
    if (projectFile === undefined) {
        throw new Error(
            `no Pulumi.yaml in ${process.cwd()} or above; create a project with pulumi-kubeadm init, or use --cwd`,
        );
    }
    const name = options.stack ?? variable("PULUMI_STACK") ?? (await defaultStack(stackOf(projectFile, "dev")));
    return { ...stackOf(projectFile, name), cluster: options.cluster };
}

/** A stack of the project that `projectFile` describes. Neither needs to exist. */
export function stackOf(projectFile: string, qualifiedName: string): Stack {
    const project = dirname(projectFile);
    const settings = parseDocument(readIfPresent(projectFile));
    const isProgram = settings.get("name") === projectName || project === realpathSync(packageRoot);
    if (!stackName.test(qualifiedName)) {
        throw new Error(
            `${JSON.stringify(qualifiedName)} is not a stack name; use STACK or ORGANIZATION/STACK, with letters, digits, "-", "_" and "."`,
        );
    }
    const name = basename(qualifiedName);
    const configFolder = settings.get("stackConfigDir");
    const fileName = basename(projectFile).replace(".", `.${name}.`);
    const file = join(project, typeof configFolder === "string" ? configFolder : "", fileName);
    const folder = join(project, ".state", name);
    return { name, qualifiedName, project, file, folder, isProgram, cluster: undefined };
}

/** A text in Pulumi.yaml, such as that of `backend.url`; undefined if it is missing or empty. */
export function projectSetting({ project }: Stack, ...path: readonly string[]): string | undefined {
    const text = projectFiles.map((name) => readIfPresent(join(project, name))).find((each) => each !== "") ?? "";
    const value = parseDocument(text).getIn(path);
    return typeof value === "string" && value !== "" ? value : undefined;
}

/** The Pulumi.yaml in a folder, or the nearest one above it. */
export function findProjectFile(folder: string): string | undefined {
    const found = projectFiles.map((name) => join(folder, name)).find((file) => existsSync(file));
    return found ?? (folder === dirname(folder) ? undefined : findProjectFile(dirname(folder)));
}

/** The project's only stack, or else `dev`. In a user's own program, Pulumi's current stack comes first. */
async function defaultStack(dev: Stack): Promise<string> {
    const names = stackNames(dev);
    const only = names.length === 1 ? names[0] : undefined;
    if (dev.isProgram) {
        // If dev has only lost its stack file, a command that is meant for it must not reach another cluster.
        return only === undefined || existsSync(dev.folder) ? dev.name : only;
    }
    const { exitCode, stdout, stderr } = await capture("pulumi", ["--non-interactive", "stack", "--show-name"]);
    const selected = exitCode === 0 ? stdout.trim() : only;
    if (selected === undefined) {
        throw new Error(`cannot tell which stack is selected (${stderr.trim()}); name it with --stack`);
    }
    return selected;
}

/** Creates `.state/STACK`. In a user's own Pulumi project, it also adds a .gitignore that ignores the whole folder. */
export function makeStackFolder({ folder, isProgram }: Stack): void {
    makePrivateFolder(folder);
    if (!isProgram) {
        writeFileSync(join(folder, ".gitignore"), "*\n");
    }
}

/**
 * Throws unless the project runs the Pulumi program that ships with pulumi-kubeadm (`isProgram`). A user's own program
 * may contain more than the cluster, so its user must run `pulumi` directly.
 */
export function requireProgram({ isProgram, project }: Stack, command: "up" | "destroy"): void {
    if (!isProgram) {
        throw new Error(`this command does not support your own Pulumi program; run pulumi ${command} in ${project}`);
    }
}

/** The names of the stacks that have a Pulumi.STACK.yaml. */
export function stackNames({ file }: Stack): string[] {
    const files = existsSync(dirname(file)) ? readdirSync(dirname(file)) : [];
    return files.flatMap((name) => (extname(name) === extname(file) && /^Pulumi\.(.+)\.ya?ml$/.exec(name)?.[1]) || []);
}

/**
 * Adapts a message to the project. Cited pages get their paths there. A user's own Pulumi project lacks our npm
 * scripts, so `npm start` becomes `pulumi up`.
 */
export function inProjectTerms({ isProgram }: Pick<Stack, "isProgram">, message: string): string {
    const text = withManualPaths(message);
    return isProgram
        ? text
        : text
              .replaceAll(/\bnpm start(?: --(?= ))?/g, "pulumi up")
              .replaceAll(/\bnpm stop(?: --(?= ))?/g, "pulumi destroy")
              .replaceAll(/\bnpm run pulumi(?: --(?= ))?/g, "pulumi")
              .replaceAll(/\bnpm run (?:--silent )?(\w+)(?: --(?= ))?/g, "npx pulumi-kubeadm $1");
}
