import { randomBytes } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { projectName } from "../../config/projectName";
import { cacheFolder, makePrivateFolder, readIfPresent, replaceFile, variable } from "./files";
import { disableCommandLogs, linkBuiltPlugins, putBuiltPluginsOnPath } from "./pulumiHome";
import { stackSetting } from "./settings";
import { projectSetting, type Stack } from "./stack";
import { parseState } from "./state";
import { summarize } from "./summary";

/** The folder of the built-in backend: a Pulumi file backend that is used if the user has not selected a backend. */
export function builtInBackend({ folder }: Stack): string {
    return join(folder, "backend");
}

/**
 * The path of a symlink to the archive folder of the last `destroy`. Stack names cannot contain "@", so the symlink
 * never clashes with a stack's folder.
 */
export function lastArchive({ folder, name }: Stack): string {
    return join(dirname(folder), `.${name}@stopped`);
}

/**
 * The Pulumi backend that the user has selected, or undefined if there is none. The result is the backend's URL if
 * known, and otherwise a phrase for error messages, such as "the project's backend".
 */
export function userBackend(stack: Stack): string | undefined {
    const url = variable("PULUMI_BACKEND_URL");
    if (url !== undefined) {
        return stack.isProgram && url.split("?")[0] === `file://${builtInBackend(stack)}` ? undefined : url;
    }
    const [ofProject, ofLogin] = [projectSetting(stack, "backend", "url"), loginBackend(stack)];
    // Releases up to 0.2.0 ignored `backend.url` without a login, and the stacks that they created stay where they are.
    return ofLogin === undefined && checkpointFile(stack) !== undefined ? undefined : (ofProject ?? ofLogin);
}

function loginBackend(stack: Stack): string | undefined {
    const logins = readIfPresent(join(variable("PULUMI_HOME") ?? join(homedir(), ".pulumi"), "credentials.json"));
    if (logins.includes('"$pulumiSecureStore"')) {
        return "the backend selected by pulumi login";
    }
    const withoutLogin = stack.isProgram ? undefined : "the project's backend";
    const ofToken = variable("PULUMI_ACCESS_TOKEN") === undefined ? withoutLogin : "Pulumi Cloud (PULUMI_ACCESS_TOKEN)";
    return /"current":\s*"([^"]+)"/.exec(logins)?.[1] ?? ofToken;
}

/** Whether the Pulumi state is kept in `.state/STACK`, because the user has not selected a backend. */
export function usesBuiltInBackend(stack: Stack): boolean {
    return userBackend(stack) === undefined;
}

/** The path of the Pulumi state file under `.state/STACK/backend`; undefined if there is none. */
export function checkpointFile(stack: Stack): string | undefined {
    const stacks = join(builtInBackend(stack), ".pulumi", "stacks");
    const names = [`${stack.name}.json`, `${stack.name}.json.gz`];
    return ["", ...(existsSync(stacks) ? readdirSync(stacks) : [])]
        .flatMap((project) => names.map((name) => join(stacks, project, name)))
        .find((file) => existsSync(file));
}

/** Returns an error message if the stack seems to be stored in a Pulumi backend other than the selected one. */
export function backendProblem(stack: Stack): string | undefined {
    const { name, qualifiedName, folder } = stack;
    const [selected, builtIn] = [userBackend(stack), builtInBackend(stack)];
    if (selected !== undefined) {
        return checkpointFile(stack) === undefined
            ? undefined
            : `the state of stack ${name} is in ${builtIn}, but the selected backend is ${selected}; put PULUMI_BACKEND_URL=file://${builtIn} in front of the command, or move the stack to the other backend (docs/tasks/state.md)`;
    }
    if (readIfPresent(join(folder, "kubeconfig")) !== "" && !existsSync(builtIn)) {
        return `the state of stack ${name} is missing. If the state is in another backend, run pulumi login or set PULUMI_BACKEND_URL. If the state is lost, restore ${builtIn} from a backup; without a backup, see docs/tasks/adopt.md. If the cluster no longer exists, delete ${folder}/kubeconfig to clear this error. Keep the rest of that folder, which may hold backups and a passphrase`;
    }
    const organization = qualifiedName.slice(0, -name.length);
    return ["", "organization/", `organization/${projectName}/`].includes(organization)
        ? undefined
        : `${qualifiedName} names a Pulumi Cloud organization, but you are not logged in; run pulumi login, or remove ${organization} from the stack name`;
}

/** Whether the user has set a Pulumi passphrase. As in Pulumi, an empty PULUMI_CONFIG_PASSPHRASE counts as set. */
export function hasOwnPassphrase(): boolean {
    return "PULUMI_CONFIG_PASSPHRASE" in process.env || variable("PULUMI_CONFIG_PASSPHRASE_FILE") !== undefined;
}

/** Whether a backend is a folder, a bucket or a database, and so has no key of its own for secrets. */
export function isSelfManaged(backend = ""): boolean {
    return /^(file|s3|gs|azblob|postgres):\/\//.test(backend);
}

/**
 * Whether the stack is in the user's backend, but has its passphrase in `.state/STACK`. Only a cluster on this computer
 * may, because nobody else needs to open its stack.
 */
export function usesTrialPassphrase(stack: Stack): boolean {
    const file = join(stack.folder, "passphrase");
    return (
        isSelfManaged(userBackend(stack)) &&
        !("PULUMI_CONFIG_PASSPHRASE" in process.env) &&
        (variable("PULUMI_CONFIG_PASSPHRASE_FILE") ?? file) === file &&
        summarize(readIfPresent(stack.file), parseState("")).platform === "local" &&
        stackSetting(stack, "secretsprovider") === undefined &&
        (existsSync(file) || stackSetting(stack, "encryptionsalt") === undefined)
    );
}

/** Points Pulumi at the stack's backend. If the user has not selected one, creates a file backend in `.state/STACK`. */
export function useBackend(stack: Stack): void {
    const problem = backendProblem(stack);
    if (problem !== undefined) {
        throw new Error(problem);
    }
    if (!usesBuiltInBackend(stack)) {
        putBuiltPluginsOnPath();
        if (existsSync(join(stack.folder, "passphrase")) && usesTrialPassphrase(stack)) {
            useGeneratedPassphrase(stack);
        }
        return;
    }
    if (variable("PULUMI_BACKEND_URL") === undefined && projectSetting(stack, "backend", "url") !== undefined) {
        console.error(
            `warning: the state of stack ${stack.name} is in ${builtInBackend(stack)}, not at the backend.url of Pulumi.yaml; to move it, see docs/tasks/state.md`,
        );
    }
    [stack.folder, builtInBackend(stack)].forEach(makePrivateFolder);
    const home = join(cacheFolder(), "pulumi-home");
    process.env["PULUMI_HOME"] = home;
    // metadata=skip turns off the backend's .attrs files. A killed Pulumi can leave an empty one, which makes the state
    // unreadable ("failed to load checkpoint: EOF").
    process.env["PULUMI_BACKEND_URL"] = `file://${builtInBackend(stack)}?metadata=skip`;
    disableCommandLogs(home);
    linkBuiltPlugins(home);
    if (!hasOwnPassphrase()) {
        useGeneratedPassphrase(stack);
    }
}

/** Points Pulumi at the passphrase in `.state/STACK`, which is generated if it is missing. */
export function useGeneratedPassphrase(stack: Stack): void {
    makePrivateFolder(stack.folder);
    process.env["PULUMI_CONFIG_PASSPHRASE_FILE"] = ensurePassphrase(stack);
}

/**
 * Returns the path of the stack's passphrase file, creating the file if needed. Reuses the passphrase that the last
 * `destroy` archived, if any, so that the secrets in Pulumi.STACK.yaml can still be decrypted.
 */
function ensurePassphrase(stack: Stack): string {
    const file = join(stack.folder, "passphrase");
    if (readIfPresent(file) !== "") {
        return file;
    }
    if (checkpointFile(stack) !== undefined) {
        throw new Error(
            `the passphrase of stack ${stack.name} is missing, and a new one cannot decrypt its state; restore ${file} from a backup, or set PULUMI_CONFIG_PASSPHRASE_FILE or PULUMI_CONFIG_PASSPHRASE if you chose the passphrase yourself`,
        );
    }
    const archived = readIfPresent(join(lastArchive(stack), "passphrase"));
    replaceFile(file, archived || `${randomBytes(24).toString("base64")}\n`);
    return file;
}
