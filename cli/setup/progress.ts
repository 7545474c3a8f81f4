/*
 * Shows the progress of setup tasks on stderr. On a terminal, one line is redrawn; otherwise a new line is printed
 * every minute. Each task reports to its own file in the folder $PROGRESS, so that scripts can report too
 * (scripts/progress.sh).
 */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readIfPresent, variable } from "../stack/files";
import { type Estimate, nextEstimate, progressLine, type TaskProgress } from "./estimate";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

let display: { readonly folder: string; readonly timer: NodeJS.Timeout } | undefined;

/** Shows a progress line for the tasks named in `work` while `action` runs, unless a line is already shown. */
export async function withProgress<T>(work: readonly string[], action: () => Promise<T>): Promise<T> {
    if (work.length === 0 || display !== undefined) {
        return action();
    }
    const folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-progress-"));
    display = { folder, timer: setInterval(renderer(folder), 1000).unref() };
    process.env["PROGRESS"] = folder;
    signals.forEach((signal) => process.prependListener(signal, onSignal));
    try {
        work.forEach((task) => {
            reportProgress(task, 0);
        });
        return await action();
    } finally {
        endProgress();
    }
}

/** Removes the progress line. May be called early, for example before a prompt. */
export function endProgress(): void {
    if (display !== undefined) {
        clearInterval(display.timer);
        signals.forEach((signal) => process.off(signal, onSignal));
        rmSync(display.folder, { recursive: true, force: true, maxRetries: 3 });
        delete process.env["PROGRESS"];
        clearLine();
        display = undefined;
    }
}

/** Records a task's progress. Does nothing unless a progress line is being shown. */
export function reportProgress(task: string, percent: TaskProgress["percent"], activity = ""): void {
    if (display !== undefined) {
        writeFileSync(join(display.folder, task), `${percent} ${activity}\n`);
    }
}

/** Prints a line on stderr, in place of the progress line. */
export function say(line: string): void {
    clearLine();
    process.stderr.write(`${line}\n`);
}

/** Cleans up, then lets the signal have its usual effect. */
function onSignal(signal: NodeJS.Signals): void {
    endProgress();
    if (process.listenerCount(signal) === 0) {
        process.kill(process.pid, signal);
    }
}

function renderer(folder: string): () => void {
    const [readTasks, began] = [taskReader(folder), Date.now()];
    let estimate: Estimate = { percent: 0, minutesLeft: 0 };
    let printed = began;
    return () => {
        const tasks = readTasks();
        if (tasks.length === 0) {
            return;
        }
        estimate = nextEstimate(estimate, tasks, (Date.now() - began) / 1000);
        const line = progressLine(estimate, tasks);
        if (isTerminal()) {
            process.stderr.write(`\r${line.slice(0, (process.stderr.columns || 80) - 1)}\x1b[K`);
        } else if (Date.now() - printed >= 60_000) {
            printed = Date.now();
            say(line);
        }
    };
}

/**
 * Returns a function that reads the progress of all tasks. It remembers each task's last report, because a progress
 * file is briefly empty while a script rewrites it.
 */
function taskReader(folder: string): () => TaskProgress[] {
    const [reports, starts] = [new Map<string, string>(), new Map<string, number>()];
    return () =>
        readdirSync(folder).map((task) => {
            const report = readIfPresent(join(folder, task)).trim() || (reports.get(task) ?? "0");
            reports.set(task, report);
            const [share, ...words] = report.split(" ");
            if (share === "by-time" && !starts.has(task)) {
                starts.set(task, Date.now());
            }
            const runningSeconds = (Date.now() - (starts.get(task) ?? Date.now())) / 1000;
            const percent = share === "by-time" ? share : Number(share) || 0;
            return { task, percent, activity: words.join(" "), runningSeconds };
        });
}

function clearLine(): void {
    if (display !== undefined && isTerminal()) {
        process.stderr.write("\r\x1b[K");
    }
}

function isTerminal(): boolean {
    return process.stderr.isTTY && (variable("TERM") ?? "dumb") !== "dumb" && variable("CI") === undefined;
}
