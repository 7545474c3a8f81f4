import { chmodSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";

/** Reads an environment variable. Returns undefined if it is unset or empty. */
export function variable(name: string): string | undefined {
    const value = process.env[name];
    return value === "" ? undefined : value;
}

/** The folder of downloaded and built software, which all projects share. */
export function cacheFolder(): string {
    const caches = variable("XDG_CACHE_HOME") ?? join(homedir(), ".cache");
    return variable("PULUMI_KUBEADM_CACHE") ?? join(caches, "pulumi-kubeadm");
}

/** The text of a file, or "" if it does not exist. Any other error is thrown. */
export function readIfPresent(file: string): string {
    try {
        return readFileSync(file, "utf8");
    } catch (error) {
        if (["ENOENT", "ENOTDIR"].includes((error as NodeJS.ErrnoException).code ?? "")) {
            return "";
        }
        throw error;
    }
}

/** Decodes UTF-8, or the UTF-16 in which Windows PowerShell writes redirected output. */
export function decodeText(bytes: Buffer): string {
    const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)];
    return new TextDecoder(encoding).decode(bytes);
}

/** Creates a folder that only this user can access. */
export function makePrivateFolder(folder: string): void {
    mkdirSync(folder, { recursive: true });
    chmodSync(folder, 0o700);
}

/** Replaces a file atomically, so that other processes never read a half-written file. */
export function replaceFile(file: string, content: string, mode = 0o600): void {
    const temporary = `${file}.${process.pid}`;
    writeFileSync(temporary, content, { mode, flush: true });
    renameSync(temporary, file);
}
