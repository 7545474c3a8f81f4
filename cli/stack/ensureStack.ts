import { copyFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { nearest } from "../../base/names";
import { checkpointFile, lastArchive, userBackend, usesBuiltInBackend } from "./backend";
import { readIfPresent, replaceFile } from "./files";
import { capture } from "./process";
import { workingStackFile } from "./pulumi";
import { type Stack, stackNames } from "./stack";

const saltLine = /^\uFEFF?encryptionsalt.*\n?/gm;

/** Throws if Pulumi.STACK.yaml is missing, so that nothing is created for a mistyped stack name. */
export function requireStackFile(stack: Stack): void {
    const { name, file, folder } = stack;
    if (existsSync(file)) {
        return;
    }
    if (checkpointFile(stack) !== undefined) {
        throw new Error(
            `Pulumi.${name}.yaml is missing, but stack ${name} exists in the Pulumi backend; restore the file from git, or from the copy saved in ${folder}`,
        );
    }
    const names = stackNames(stack);
    const meant = nearest(name, names);
    throw new Error(
        `there is no Pulumi.${name}.yaml; ${meant === undefined ? "" : `did you mean PULUMI_STACK=${meant}? `}` +
            `the stacks are ${names.join(", ")}; for a new stack, copy Pulumi.dev.yaml and edit it`,
    );
}

/** Whether the selected backend has the stack. Throws if the backend does not answer. */
export async function hasStack(stack: Stack): Promise<boolean> {
    if (usesBuiltInBackend(stack)) {
        return checkpointFile(stack) !== undefined;
    }
    const failure = await failureOf(stack.project, "--non-interactive", "stack", "select", stack.qualifiedName);
    if (failure !== undefined && !failure.includes("no stack named")) {
        throw new Error(`cannot tell whether stack ${stack.name} exists, so nothing was done: ${failure}`);
    }
    return failure === undefined;
}

/**
 * Makes sure that the Pulumi stack exists. In the default backend (`.state/`), a missing stack is always created. In
 * other backends it is created only in mode `create`, since the user may have selected the wrong organization.
 */
export async function ensureStack(stack: Stack, mode: "create" | "find"): Promise<void> {
    const { name, qualifiedName, project } = stack;
    requireStackFile(stack);
    if (usesBuiltInBackend(stack)) {
        await ensureBuiltInStack(stack);
    } else if (mode === "create") {
        throwIfNotCreated(stack, await failureOf(project, "stack", "select", "--create", qualifiedName));
        rmSync(lastArchive(stack), { force: true });
    } else if (!(await hasStack(stack))) {
        throw new Error(
            `there is no stack ${qualifiedName} in ${userBackend(stack) ?? ""}; npm start creates it, and npm run pulumi -- stack init creates an empty one. If the stack belongs to an organization, use PULUMI_STACK=ORGANIZATION/${name}`,
        );
    }
}

/** Removes Pulumi's `encryptionsalt` line from the text of a stack file. */
export function withoutSalt(text: string): string {
    return text.replaceAll(saltLine, "");
}

async function ensureBuiltInStack(stack: Stack): Promise<void> {
    const { name, folder, project, file } = stack;
    const saltFile = join(folder, "encryption");
    const exists = checkpointFile(stack) !== undefined;
    if (readIfPresent(saltFile) === "" || !exists) {
        copyFileSync(join(project, "Pulumi.yaml"), join(folder, "Pulumi.yaml"));
        // An interrupted `stack init` can leave a stack without a saved encryption salt. Remove such a stack and create
        // it again. This is safe: `stack rm` refuses a stack that has resources.
        if (exists && (await failureOf(folder, "stack", "rm", "--yes", name)) !== undefined) {
            throw new Error(
                `${saltFile} is missing, and the state of stack ${name} cannot be read without it; restore this file from a backup. ${adoptionAdvice(stack)}`,
            );
        }
        await initStack(stack, readIfPresent(saltFile));
        replaceFile(saltFile, readIfPresent(workingStackFile(stack)).match(saltLine)?.join("") ?? "");
        rmSync(lastArchive(stack), { force: true });
    }
    const given = withoutSalt(readIfPresent(file)).replace(/(?<=[^\n])$/, "\n");
    replaceFile(workingStackFile(stack), given + readIfPresent(saltFile));
}

/** Runs `pulumi stack init`. Reuses the previous encryption salt, so that encrypted config values stay readable. */
async function initStack(stack: Stack, salt: string): Promise<void> {
    const initWith = (text: string): Promise<string | undefined> => {
        replaceFile(workingStackFile(stack), text);
        return failureOf(stack.folder, "stack", "init", stack.name);
    };
    // Secrets in the config may be left from a destroyed stack, so try that stack's archived encryption salt.
    const archived = salt === "" ? readIfPresent(join(lastArchive(stack), "encryption")) : "";
    if (archived === "" || (await initWith(archived)) !== undefined) {
        const failure = await initWith(salt);
        const isPassphraseLost = failure?.includes("incorrect passphrase") === true;
        throwIfNotCreated(stack, isPassphraseLost ? `${failure}. ${adoptionAdvice(stack)}` : failure);
    }
}

function adoptionAdvice({ folder }: Stack): string {
    return `If you can no longer decrypt the stack, start over with an empty state by moving ${folder} aside. On platform hosts, you can then import the running cluster with npm run adopt (docs/tasks/adopt.md)`;
}

function throwIfNotCreated({ name }: Stack, failure: string | undefined): void {
    if (failure !== undefined) {
        throw new Error(`stack ${name} could not be created: ${failure}`);
    }
}

/** Runs Pulumi in a folder, and returns its output if it fails. */
async function failureOf(folder: string, ...args: readonly string[]): Promise<string | undefined> {
    const { exitCode, stdout, stderr } = await capture("pulumi", ["--cwd", folder, ...args]);
    return exitCode === 0 ? undefined : (stdout + stderr).trim();
}
