import { spawn } from "node:child_process";
import { join } from "node:path";
import type { DescribedMachine } from "./described";

/** The folder that the paths of `ssh` start from. */
const project = join(__dirname, "..");
const connectSeconds = 5;
const longestOutput = 4_000_000;

/** Machines that are asked at the same time. */
export const machinesAtOnce = 24;

/** What a machine runs as root. */
export interface Job {
    /** A constant: values travel in the input. */
    readonly command: string;
    readonly input: string | Buffer;
    readonly limitSeconds: number;
}

/** How a run of ssh ended. */
export interface Ended {
    /** Null when a signal ended it. */
    readonly code: number | null;
    readonly stdout: string;
    readonly stderr: string;
}

/** The arguments of `ssh` for a job: nobody is asked anything, only the pinned host key and the stack's key count. */
export function sshArguments(
    { ssh }: Pick<DescribedMachine, "ssh">,
    { command, limitSeconds }: Omit<Job, "input">,
): string[] {
    const settings = [
        "BatchMode=yes",
        "StrictHostKeyChecking=yes",
        "GlobalKnownHostsFile=none",
        "IdentitiesOnly=yes",
        "IdentityAgent=none",
        `ConnectTimeout=${connectSeconds}`,
        "ServerAliveInterval=5",
        "LogLevel=ERROR",
    ];
    const asRoot = `sudo --non-interactive timeout --kill-after=5 ${limitSeconds} ${command}`;
    return ["-F", "none", "-T", ...settings.flatMap((setting) => ["-o", setting]), ...ssh, asRoot];
}

/** Runs a job over one connection. */
export function runAsRoot(machine: DescribedMachine, job: Job): Promise<Ended> {
    return new Promise((resolve) => {
        const timeout = (connectSeconds + job.limitSeconds + 5) * 1000;
        const child = spawn("ssh", sshArguments(machine, job), { cwd: project, timeout });
        let [stdout, stderr] = ["", ""];
        child.stdout.setEncoding("utf8").on("data", (text: string) => {
            stdout = (stdout + text).slice(0, longestOutput);
        });
        child.stderr.setEncoding("utf8").on("data", (text: string) => {
            stderr = (stderr + text).slice(0, longestOutput);
        });
        child.once("error", ({ message }) => {
            resolve({
                code: 1,
                stdout,
                stderr: message.includes("ENOENT") ? "ssh is missing; install OpenSSH's client" : message,
            });
        });
        child.once("close", (code) => {
            resolve({ code, stdout, stderr });
        });
        // A connection that fails ends before it has read its input.
        child.stdin.on("error", () => undefined);
        child.stdin.end(job.input);
    });
}

/** What a job prints. Throws with its last words when it fails. */
export async function outputOf(machine: DescribedMachine, job: Job): Promise<string> {
    const { code, stdout, stderr } = await runAsRoot(machine, job);
    if (code !== 0) {
        // Scripts report for an update, which this is not.
        const words = stderr
            .replace(/^ +next up: .*\n/m, "")
            .replaceAll("`pulumi up`", "this command")
            .trim();
        throw new Error(`on ${machine.name}: ${words || `no end within ${job.limitSeconds} s`}`);
    }
    return stdout;
}
