/* Downloads software with progress and advice, and unpacks it with tar. Use only options that also work on macOS. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fetchFile, fetchText } from "../../components/mirror/http";
import { messageOf } from "../../config/values/readers";
import { variable } from "../stack/files";
import { capture } from "../stack/process";
import { hasChecksum } from "./mirrorFolder";
import { reportProgress } from "./progress";
import { isLinux } from "./system";

/** Turns HOST/PATH into a download URL: $BASE_URL/HOST/PATH if a mirror is set, otherwise https://HOST/PATH. */
export function urlOf(path: string): string {
    return `${variable("BASE_URL") ?? "https:/"}/${path}`;
}

/** Downloads a small text file. */
export async function downloadText(url: string): Promise<string> {
    try {
        return await fetchText(url);
    } catch (error) {
        throw downloadError(url, error, retryAdvice());
    }
}

/** Downloads a file, and reports the progress under the name `task`. An error ends with `advice`. */
export async function downloadFile(task: string, url: string, file: string, advice = retryAdvice()): Promise<void> {
    const activity = `downloading ${basename(url)}`;
    reportProgress(task, "by-time", activity);
    try {
        await fetchFile(url, file, (percent) => {
            reportProgress(task, percent, `${activity} (${percent}%)`);
        });
    } catch (error) {
        throw downloadError(url, error, advice);
    }
    reportProgress(task, 100);
}

/** Throws unless the file that came from this URL has the published checksum. */
export async function verifyChecksum(url: string, file: string, sha256: string | undefined): Promise<void> {
    if (!(await hasChecksum(file, sha256))) {
        throw new Error(
            `${withoutLogin(url)} does not match its published checksum, so the download was rejected: the file was changed in transit or on the server; ${retryAdvice()}`,
        );
    }
}

/** A URL for messages, without a user and password. */
export function withoutLogin(url: string): string {
    return url.replace(/^(\w+:\/\/)[^/]*@/, "$1");
}

/** Extracts a .tar.gz, or the named members of it, into the archive's folder. */
export async function extract(archive: string, members: readonly string[] = []): Promise<void> {
    const { exitCode, stderr } = await capture("tar", ["-xzf", archive, "-C", dirname(archive), ...members]);
    if (exitCode !== 0) {
        throw new Error(`${basename(archive)} could not be extracted: ${stderr.trim()}`);
    }
}

/**
 * Creates `folder` atomically. The callback `fill` builds the content in a scratch folder, and returns the path to
 * rename to `folder`. Concurrent runs need no lock: each has its own scratch folder, and the first rename wins.
 */
export async function createInCache(folder: string, fill: (scratch: string) => Promise<string>): Promise<void> {
    const parent = dirname(folder);
    mkdirSync(parent, { recursive: true });
    for (const name of readdirSync(parent).filter(isAbandoned)) {
        rmSync(join(parent, name), { recursive: true, force: true });
    }
    const scratch = mkdtempSync(join(parent, `unfinished.${process.pid}.`));
    try {
        publish(await fill(scratch), folder);
    } finally {
        rmSync(scratch, { recursive: true, force: true });
    }
}

function publish(result: string, folder: string): void {
    try {
        renameSync(result, folder);
    } catch (error) {
        if (!existsSync(folder)) {
            throw error;
        }
    }
}

/** Whether this is the scratch folder of a process that no longer runs. */
function isAbandoned(name: string): boolean {
    const [prefix, pid] = name.split(".");
    if (prefix !== "unfinished") {
        return false;
    }
    try {
        process.kill(Number(pid), 0);
        return false;
    } catch (error) {
        return (error as NodeJS.ErrnoException).code !== "EPERM";
    }
}

function downloadError(url: string, error: unknown, advice: string): Error {
    return new Error(`${withoutLogin(url)} could not be downloaded (${messageOf(error)}); ${advice}`);
}

function retryAdvice(): string {
    return `run the same command again${isLinux() ? ", or use --offline to build from source instead" : ""}`;
}
