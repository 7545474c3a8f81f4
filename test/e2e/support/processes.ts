import { readdirSync, readFileSync } from "node:fs";

const intervalMilliseconds = 100;
/** A process is read on each of its first `looks` ticks, then every `looks` ticks, because hundreds are long-lived. */
const looks = 20;

/** Samples the command lines of all host processes, including those in the machines, until stopped. */
export class CommandLines {
    readonly seen = new Set<string>();
    private readonly timer: NodeJS.Timeout;

    constructor() {
        let ages = new Map<number, number>();
        this.timer = setInterval(() => {
            ages = new Map(pids().map((pid) => [pid, (ages.get(pid) ?? 0) + 1]));
            for (const [pid] of [...ages].filter(([, age]) => age < looks || age % looks === 0)) {
                this.seen.add(fileOf(pid, "cmdline").replaceAll("\0", " "));
            }
        }, intervalMilliseconds);
    }

    stop(): void {
        clearInterval(this.timer);
    }
}

/** Sends SIGKILL to a process and all its descendants. */
export function killTree(root: number): void {
    const parents = new Map(pids().map((pid) => [pid, parentOf(pid)]));
    const tree = [root];
    for (const parent of tree) {
        tree.push(...[...parents].filter(([, each]) => each === parent).map(([pid]) => pid));
    }
    for (const pid of tree) {
        try {
            process.kill(pid, "SIGKILL");
        } catch {
            // It has already exited.
        }
    }
}

/** "pid command" of the processes whose environment contains this NAME=value. */
export function processesWith(setting: string): string[] {
    return pids()
        .filter((pid) => fileOf(pid, "environ").split("\0").includes(setting))
        .map((pid) => `${pid} ${fileOf(pid, "cmdline").replaceAll("\0", " ")}`);
}

function pids(): number[] {
    return readdirSync("/proc").map(Number).filter(Number.isInteger);
}

function parentOf(pid: number): number {
    // The name in parentheses may contain any character.
    const [, , parent] = fileOf(pid, "stat").replace(/^.*\)/s, ")").split(" ");
    return Number(parent);
}

/** Reads /proc/PID/NAME. Returns "" if the process has exited. */
function fileOf(pid: number, name: string): string {
    try {
        return readFileSync(`/proc/${pid}/${name}`, "utf8");
    } catch {
        return "";
    }
}
