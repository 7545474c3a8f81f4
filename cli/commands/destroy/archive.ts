import {
    copyFileSync,
    cpSync,
    existsSync,
    lstatSync,
    mkdtempSync,
    readdirSync,
    realpathSync,
    rmdirSync,
    rmSync,
    symlinkSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { lastArchive, usesBuiltInBackend } from "../../stack/backend";
import { readIfPresent, replaceFile } from "../../stack/files";
import { makeStackFolder, type Stack } from "../../stack/stack";
import { isRemainderOf, parseState } from "../../stack/state";
import type { StackSummary } from "../../stack/summary";

const plainCredentials = ["kubeconfig", "login-key", "admin-key"];

export const keptInPulumiCloud =
    "the empty stack was kept in Pulumi Cloud, because it holds the key that decrypts the archived state.json";

/** The file in which the Pulumi state is saved before any resource is destroyed. */
export function savedStateFile({ folder }: Stack): string {
    return join(folder, "state.json");
}

/**
 * Whether to keep a copy of `.state/STACK` when the stack is destroyed. True, except for a disposable cluster
 * (`platform: local`) that has no secrets, saved state or older backups to lose.
 */
export function needsArchive(stack: Stack, { platform, encryptedKeys, resources }: StackSummary): boolean {
    const hasOrphanedBackups = resources === 0 && existsSync(join(stack.folder, "backups"));
    return platform !== "local" || encryptedKeys !== "" || existsSync(savedStateFile(stack)) || hasOrphanedBackups;
}

/** Saves the exported Pulumi state as state.json. An existing state.json is kept as state.older-TIME.json. */
export function saveState(stack: Stack, exported: string): void {
    const current = parseState(exported);
    if (current.resources.length === 0) {
        throw new Error("the Pulumi state could not be exported, so nothing was destroyed");
    }
    makeStackFolder(stack);
    const file = savedStateFile(stack);
    const saved = readIfPresent(file);
    // An interrupted destroy may already have saved a more complete state. Do not overwrite that file.
    if (isRemainderOf(parseState(saved), current)) {
        replaceFile(join(stack.folder, `state.partial-${Date.now()}.json`), exported);
    } else {
        if (saved !== "") {
            replaceFile(join(stack.folder, `state.older-${Date.now()}.json`), saved);
        }
        replaceFile(file, exported);
    }
    console.error(`the Pulumi state from before the destroy is saved in ${file}`);
}

/**
 * Copies the stack's files, except unencrypted credentials, to an archive folder, and lists what was archived. Each
 * call creates a new folder, so earlier archives are never overwritten.
 */
export function archiveFiles(stack: Stack, wasDestroyed: boolean, keepsCluster = false): void {
    const { folder, file } = stack;
    const archive = mkdtempSync(`${folder}@${new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "")}-`);
    for (const name of plainCredentials) {
        rmSync(join(folder, name), { force: true });
    }
    cpSync(realpathSync(folder), archive, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
    if (existsSync(file)) {
        copyFileSync(file, join(archive, basename(file)));
    }
    const hasState = existsSync(savedStateFile(stack));
    if (wasDestroyed || hasState) {
        rmSync(lastArchive(stack), { force: true });
        symlinkSync(basename(archive), lastArchive(stack));
    }
    const lines = [
        `kept in ${archive}:`,
        ...(hasState ? ["  state.json  the last Pulumi state, with its secrets encrypted"] : []),
        process.env["PULUMI_CONFIG_PASSPHRASE_FILE"] === join(folder, "passphrase")
            ? "  passphrase  decrypts the stack's secrets"
            : "  (your own passphrase or key is not in the archive; you need it to decrypt the stack's secrets)",
        ...(existsSync(join(archive, "backups")) ? ["  backups/    the etcd snapshots"] : []),
        ...(hasState && !keepsCluster
            ? ['To bring the cluster back, see "Undo a destroy" in docs/tasks/state.md.']
            : []),
    ];
    console.log(lines.join("\n"));
}

/**
 * Removes `.state/STACK`. If the user has selected another Pulumi backend, keeps the default backend's files
 * (`backend/` and `passphrase`). Those files may hold the state of another cluster with the same stack name.
 */
export function removeFiles(stack: Stack): void {
    const kept = usesBuiltInBackend(stack) ? [] : ["backend", "passphrase"];
    for (const name of readdirSync(stack.folder).filter((each) => !kept.includes(each))) {
        rmSync(join(stack.folder, name), { recursive: true, force: true });
    }
    for (const folder of [stack.folder, dirname(stack.folder)]) {
        if (readdirSync(folder).length === 0 && !lstatSync(folder).isSymbolicLink()) {
            rmdirSync(folder);
        }
    }
}
