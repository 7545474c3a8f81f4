/* Downloads files with curl and unpacks them with tar. Use only options that also work on macOS. */
import { createHash } from "node:crypto";
import { createReadStream, existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { execa } from "execa";
import { variable } from "../stack/files";
import { capture } from "../stack/process";
import { reportProgress } from "./progress";
import { isLinux } from "./system";

// Gives up on a site that sends almost nothing for 20 s.
const curlFlags = [
    ...["--fail", "--show-error", "--location", "--retry", "3", "--connect-timeout", "10"],
    ...["--speed-limit", "1000", "--speed-time", "20"],
];

/** Turns HOST/PATH into a download URL: $BASE_URL/HOST/PATH if a mirror is set, otherwise https://HOST/PATH. */
export function urlOf(path: string): string {
    return `${variable("BASE_URL") ?? "https:/"}/${path}`;
}

/** Downloads a small text file. */
export async function downloadText(url: string): Promise<string> {
    const { exitCode, stdout, stderr } = await capture("curl", [...curlFlags, "--silent", url]);
    if (exitCode !== 0) {
        throw downloadError(url, stderr.trim().split("\n").at(-1) ?? "");
    }
    return stdout;
}

/** Downloads a file, and reports the progress under the name `task`. */
export async function downloadFile(task: string, url: string, file: string): Promise<void> {
    const activity = `downloading ${basename(url)}`;
    reportProgress(task, "by-time", activity);
    const curl = execa("curl", [...curlFlags, "--progress-bar", "--output", file, url], { reject: false });
    curl.stderr.on("data", (chunk: Buffer) => {
        const percent = percentOfBar(chunk.toString());
        if (percent !== undefined) {
            reportProgress(task, percent, `${activity} (${percent}%)`);
        }
    });
    const { failed, code, stderr } = await curl;
    if (failed) {
        const reason = code === "ENOENT" ? "curl is not on PATH" : stderr.match(/curl:.*/g)?.at(-1);
        throw downloadError(url, reason ?? "curl failed");
    }
    reportProgress(task, 100);
}

/** Extracts the latest percentage from a chunk of curl's progress bar output. */
export function percentOfBar(text: string): number | undefined {
    const digits = [...text.matchAll(/(\d+)[.,]\d%/g)].at(-1)?.[1];
    return digits === undefined ? undefined : Number(digits);
}

/** Throws unless the file that came from this URL has the published checksum. */
export async function verifyChecksum(url: string, file: string, sha256: string | undefined): Promise<void> {
    const hash = createHash("sha256");
    await pipeline(createReadStream(file), hash);
    if (hash.digest("hex") !== sha256) {
        throw new Error(
            `${url} does not match its published checksum, so the download was rejected: the file was changed in transit or on the server; run the same command again${offlineAdvice()}`,
        );
    }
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

function downloadError(url: string, reason: string): Error {
    return new Error(`${url} could not be downloaded (${reason}); run the same command again${offlineAdvice()}`);
}

function offlineAdvice(): string {
    return isLinux() ? ", or use --offline to build from source instead" : "";
}
