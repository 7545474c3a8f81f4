/* The files that a folder needs beside a stack file. They match examples/cluster. */
import { existsSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { packageRoot } from "../../../base/packageRoot";
import { projectName } from "../../../config/projectName";
import { messageOf } from "../../../config/values/readers";
import { checkpointFile } from "../../stack/backend";
import { readIfPresent } from "../../stack/files";
import { runForeground } from "../../stack/process";
import { findProjectFile, type Stack, stackOf } from "../../stack/stack";

interface Manifest {
    readonly type?: string;
    readonly scripts?: Readonly<Record<string, string>>;
    readonly devDependencies?: Readonly<Record<string, string>>;
}

const program = `"use strict";\nmodule.exports = require("${projectName}/program");\n`;

const projectFile = `# Keep this name: configuration keys begin with it, and the CLI recognizes the project by it.
name: ${projectName}
description: A highly available Kubernetes cluster with kubeadm
runtime:
  name: nodejs
  options:
    packagemanager: npm
    typescript: false
`;

/** The stack to write: in the enclosing project, or else in a new one in the working directory. */
export function newStack(name: string): Stack {
    const here = join(process.cwd(), "Pulumi.yaml");
    const enclosing = stackOf(findProjectFile(process.cwd()) ?? here, name);
    const isUsable = enclosing.isProgram && !existsSync(join("node_modules", projectName));
    const stack = isUsable || enclosing.project === process.cwd() ? enclosing : stackOf(here, name);
    if (hasProject(stack) && !stack.isProgram) {
        throw new Error(`${stack.project} has your own Pulumi program; run init in another folder`);
    }
    if (existsSync(stack.file)) {
        throw new Error(`${stack.file} exists already; edit it, delete it, or choose another stack name`);
    }
    if (checkpointFile(stack) !== undefined) {
        throw new Error(
            `stack ${stack.name} has a state in ${stack.folder}; restore its stack file, or choose another name`,
        );
    }
    if (!hasProject(stack)) {
        if (installedAt(stack.project, projectName) === undefined) {
            throw new Error(
                `${projectName} is not installed in ${stack.project}; run npm install with its tarball there`,
            );
        }
        readManifest(stack.project);
    }
    return { ...stack, isProgram: true };
}

/** Creates the project unless it exists, and returns the files written. Keeps what the user's files contain. */
export function writeProject(stack: Stack): string[] {
    const files = Object.entries(hasProject(stack) ? {} : projectFiles(stack.project));
    for (const [name, text] of files) {
        writeFileSync(join(stack.project, name), text);
    }
    return files.map(([name]) => join(stack.project, name));
}

function projectFiles(folder: string): Record<string, string> {
    const read = (name: string): string => readIfPresent(join(folder, name));
    const manifest = readManifest(folder);
    const main =
        manifest.type !== "module" && ["", program].includes(read("main.js")) ? "main.js" : `${projectName}.cjs`;
    // Messages name the commands by these npm scripts.
    const aliases = Object.entries(readManifest(packageRoot).scripts ?? {})
        .filter(([, line]) => line.startsWith("node cli/bin.js "))
        .map(([name, line]) => [name, line.replace("node cli/bin.js", projectName)] as const);
    const scripts = { ...Object.fromEntries(aliases), ...manifest.scripts };
    const indent = /^[ \t]+/m.exec(read("package.json"))?.[0] ?? 2;
    const ignored = ["node_modules/", ".state/"].filter((line) => !read(".gitignore").split(/\r?\n/).includes(line));
    return {
        ".gitignore": read(".gitignore").replace(/(?<=[^\n])$/, "\n") + ignored.map((line) => `${line}\n`).join(""),
        "package.json": `${JSON.stringify({ ...manifest, scripts }, undefined, indent)}\n`,
        [main]: program,
        // Last, because this file marks the project as complete.
        "Pulumi.yaml": `${projectFile}main: ${main}\n`,
    };
}

/** Installs a peer dependency that the package cannot load, in the version that it was tested with. */
export async function installPeer({ project }: Stack, name: string): Promise<void> {
    if (installedAt(packageRoot, name) !== undefined) {
        return;
    }
    const wanted = `${name}@${readManifest(packageRoot).devDependencies?.[name] ?? "latest"}`;
    const owner = join(installedAt(project, projectName) ?? packageRoot, "..", "..");
    console.error(`Installing ${wanted}.`);
    const flags = ["--prefix", owner, "--save-exact", "--no-audit", "--no-fund", "--loglevel=error"];
    if ((await runForeground("npm", ["install", ...flags, wanted])) !== 0) {
        throw new Error(`npm install ${wanted} failed; fix the cause, then run init again`);
    }
}

/** The path of the JSON schema, relative to the stack file. */
export function schemaPath({ project, file }: Stack): string {
    const root = installedAt(project, projectName) ?? realpathSync(packageRoot);
    return relative(dirname(file), join(root, "stack.schema.json"));
}

function hasProject({ project }: Stack): boolean {
    return dirname(findProjectFile(project) ?? "") === project;
}

function installedAt(folder: string, name: string): string | undefined {
    const path = join(folder, "node_modules", name);
    return existsSync(path) ? path : folder === dirname(folder) ? undefined : installedAt(dirname(folder), name);
}

function readManifest(folder: string): Manifest {
    const file = join(folder, "package.json");
    try {
        return JSON.parse(readIfPresent(file).trim() || "{}") as Manifest;
    } catch (error) {
        throw new Error(`${file}: ${messageOf(error)}`);
    }
}
