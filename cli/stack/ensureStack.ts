import { copyFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { maskCredentials, nearest } from "../../base/names";
import {
    builtInBackend,
    checkpointFile,
    lastArchive,
    useGeneratedPassphrase,
    userBackend,
    usesBuiltInBackend,
    usesTrialPassphrase,
} from "./backend";
import { readIfPresent, replaceFile } from "./files";
import { capture } from "./process";
import { configFlags, pulumiOutput, workingStackFile } from "./pulumi";
import { hasUnreadEnvironment, rememberMergedConfig, secretsProviderFlags } from "./settings";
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
            (names.length === 0 ? "" : `the stacks are ${names.join(", ")}; choose one with --stack, or `) +
            "create a stack with npx pulumi-kubeadm init",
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
 * `initFlags` are passed to `pulumi stack init`.
 */
export async function ensureStack(
    stack: Stack,
    mode: "create" | "find",
    initFlags: readonly string[] = [],
): Promise<void> {
    const { name, qualifiedName } = stack;
    requireStackFile(stack);
    const exists = await hasStack(stack);
    if (exists && initFlags.length > 0) {
        throw new Error(
            `stack ${name} exists already, so ${initFlags[0]?.split("=")[0] ?? ""} has no effect; to encrypt its secrets differently, use npm run pulumi -- stack change-secrets-provider`,
        );
    }
    const flags = [...secretsProviderFlags(stack), ...initFlags];
    if (usesBuiltInBackend(stack)) {
        if (!namesKeyService(flags)) {
            await ensureBuiltInStack(stack, initFlags);
        } else if (!exists) {
            await createStack(stack, flags);
        }
        const given = withoutSalt(readIfPresent(stack.file)).replace(/(?<=[^\n])$/, "\n");
        replaceFile(workingStackFile(stack), given + readIfPresent(join(stack.folder, "encryption")));
        return;
    }
    if (!exists && mode === "find") {
        throw new Error(
            `there is no stack ${qualifiedName} in ${userBackend(stack) ?? ""}; npm start creates it, and npm run pulumi -- stack init creates an empty one. If the stack belongs to an organization, use PULUMI_STACK=ORGANIZATION/${name}`,
        );
    }
    if (!exists) {
        await createStack(stack, flags);
    }
    if (mode === "create") {
        rmSync(lastArchive(stack), { force: true });
    }
}

/** Reads the config values that the stack imports from Pulumi ESC, if any. The stack must exist. */
export async function readEnvironment(stack: Stack): Promise<void> {
    if (hasUnreadEnvironment(stack)) {
        rememberMergedConfig(stack, await pulumiOutput(stack, ["config", "--json", "--open", ...configFlags(stack)]));
    }
}

function namesKeyService(flags: readonly string[]): boolean {
    return /--secrets-provider[= ]\w+:\/\//.test(flags.join(" "));
}

/** Creates the stack in the project's folder, so Pulumi writes its encryption settings to the stack file. */
async function createStack(stack: Stack, flags: readonly string[]): Promise<void> {
    announceCreation(stack);
    if (!namesKeyService(flags) && usesTrialPassphrase(stack)) {
        useGeneratedPassphrase(stack);
        console.error(`its secrets are encrypted with the passphrase in ${join(stack.folder, "passphrase")}`);
    }
    throwIfNotCreated(stack, await failureOf(stack.project, "stack", "init", stack.qualifiedName, ...flags));
}

function announceCreation(stack: Stack): void {
    // A database's URL may have a password in its query too.
    const backend = maskCredentials(userBackend(stack) ?? builtInBackend(stack)).replace(/\?.*/, "");
    console.error(`creating stack ${stack.qualifiedName} in ${backend}`);
}

/** Removes Pulumi's `encryptionsalt` line from the text of a stack file. */
export function withoutSalt(text: string): string {
    return text.replaceAll(saltLine, "");
}

async function ensureBuiltInStack(stack: Stack, flags: readonly string[]): Promise<void> {
    const { name, folder, project } = stack;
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
        announceCreation(stack);
        await initStack(stack, readIfPresent(saltFile), flags);
        replaceFile(saltFile, readIfPresent(workingStackFile(stack)).match(saltLine)?.join("") ?? "");
        rmSync(lastArchive(stack), { force: true });
    }
}

/** Runs `pulumi stack init`. Reuses the previous encryption salt, so that encrypted config values stay readable. */
async function initStack(stack: Stack, salt: string, flags: readonly string[]): Promise<void> {
    const initWith = (text: string): Promise<string | undefined> => {
        replaceFile(workingStackFile(stack), text);
        return failureOf(stack.folder, "stack", "init", stack.name, ...flags);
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
