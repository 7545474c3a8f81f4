/* The user's own SSH keys with which `init` logged in. Later commands make sure that an agent offers them. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { readIfPresent, replaceFile, variable } from "./files";
import type { Stack } from "./stack";
import { TemporaryAgent } from "./temporaryAgent";

/** Where to find an SSH key. Contains no secret. */
export interface LoginKey {
    /** Unknown for a PEM file without its .pub file. */
    readonly fingerprint?: string | undefined;
    /** The private key's path; undefined if only an agent has the key. */
    readonly file?: string | undefined;
    /** The socket that ssh's `IdentityAgent` names. */
    readonly agent?: string | undefined;
}

/** sshd disconnects after six keys by default (MaxAuthTries). */
const keysTried = 6;

const temporaryAgent = new TemporaryAgent();
let pendingList: string | undefined;

export function saveLoginKeys(stack: Stack, keys: readonly LoginKey[]): void {
    mkdirSync(dirname(stack.folder), { recursive: true });
    replaceFile(listFile(stack), `${JSON.stringify(keys, undefined, 2)}\n`);
}

export function savedLoginKeys(stack: Stack): LoginKey[] {
    return readList(listFile(stack));
}

/** Selects the stack whose keys `provideLoginKeys` provides. Commands that never log in ask for no passphrase. */
export function selectLoginKeys(stack: Stack): void {
    pendingList = listFile(stack);
}

/** Points SSH_AUTH_SOCK at an agent with the selected stack's keys. Does nothing if they are unknown or gone. */
export function provideLoginKeys(): void {
    const keys = pendingList === undefined ? [] : readList(pendingList);
    const socket = keys.length === 0 ? undefined : agentWith(keys, temporaryAgent);
    if (socket !== undefined) {
        process.env["SSH_AUTH_SOCK"] = socket;
    }
    pendingList = undefined;
}

/**
 * The socket of the user's agent if it offers all keys in time, or else of `temporary`, into which they are loaded.
 * Undefined if neither is possible.
 */
export function agentWith(keys: readonly LoginKey[], temporary: TemporaryAgent): string | undefined {
    const agents = [...new Set([variable("SSH_AUTH_SOCK"), ...keys.map(({ agent }) => agent)])]
        .filter((socket) => socket !== undefined)
        .map((socket) => ({ socket, held: keysIn(socket) }));
    const files = keys.flatMap(({ file }) => (file !== undefined && existsSync(file) ? [file] : []));
    const canLoad = files.length === keys.length;
    const found = agents.find(({ held }) => hasAll(canLoad ? held.slice(0, keysTried) : held, keys));
    if (found !== undefined || !canLoad) {
        return found?.socket;
    }
    for (const file of files) {
        temporary.add(file);
    }
    return temporary.socket;
}

function keysIn(socket: string): string[] {
    const env = { ...process.env, SSH_AUTH_SOCK: socket };
    const { status, stdout } = spawnSync("ssh-add", ["-l"], { env, encoding: "utf8", timeout: 30_000 });
    return status === 0 ? stdout.split("\n") : [];
}

/** The agent lists a PEM key under its path. */
function hasAll(lines: readonly string[], keys: readonly LoginKey[]): boolean {
    return keys.every(({ fingerprint, file }) => lines.some((line) => line.includes(` ${fingerprint ?? file ?? ""} `)));
}

function readList(path: string): LoginKey[] {
    try {
        return (JSON.parse(readIfPresent(path) || "[]") as LoginKey[]).map((key) => ({ ...key }));
    } catch {
        throw new Error(`${path} is not a list of SSH keys; delete it, and add your key to your agent with ssh-add`);
    }
}

/** The file is beside the stack's folder, so that it outlasts `destroy`. Stack names cannot contain "@". */
function listFile({ folder, name }: Stack): string {
    return join(dirname(folder), `${name}@ssh-keys.json`);
}
