import { setTimeout } from "node:timers/promises";
import { execa } from "execa";
import pLimit from "p-limit";
import { requireAgent } from "../../components/machine/sshAgent";
import type { ClusterMachine, Login } from "./cluster";
import { provideLoginKeys } from "./loginKeys";

const connectSeconds = 5;
/** All that ssh prints, if anything, when sshd drops the connection before the login, as it does beyond MaxStartups. */
const throttled = /^((kex_exchange_identification:|Connection (closed|reset) by) .*\r?\n)*$/;
const retries = pLimit(4);
const longestOutput = 4_000_000;

/** The number of machines that are contacted concurrently. */
export const machinesAtOnce = 24;

/** The arguments and working directory that `ssh` needs to connect to a machine. */
export interface SshTarget {
    /** The `ssh` arguments that select the private key, known_hosts file, jump host and destination. */
    readonly ssh: readonly string[];
    /**
     * The working directory of `ssh`. Key paths are relative to it, because ssh would misread `%` or spaces in a full
     * path.
     */
    readonly keyFolder: string;
}

/** A command that a machine runs as root. */
export interface Job {
    /** The remote command. It is not escaped, so it must be a constant; send variable values in `input`. */
    readonly command: string;
    readonly input: string | Buffer;
    readonly limitSeconds: number;
}

export interface SshResult {
    /** The exit code of ssh; null if it was killed by a signal. */
    readonly code: number | null;
    readonly stdout: string;
    readonly stderr: string;
}

/**
 * The `ssh` arguments for a machine. Key paths are relative, so run `ssh` in the folder that holds the keys. Throws if
 * the machine needs an SSH agent and there is none.
 */
export function loginArguments(machine: ClusterMachine): string[] {
    const proxy = machine.bastion === undefined ? [] : ["-o", `ProxyCommand=${proxyCommand(machine.bastion)}`];
    return [...identityArguments(machine), "-o", "UserKnownHostsFile=known_hosts", ...proxy, machine.destination];
}

/** The `ssh` arguments that authenticate with either the stack's key file or the SSH agent, never both. */
function identityArguments({ keyFile }: Login): string[] {
    if (keyFile === undefined) {
        provideLoginKeys();
        requireAgent();
        return ["-o", "IdentityFile=none", "-o", "ForwardAgent=no"];
    }
    return ["-o", "IdentitiesOnly=yes", "-o", "IdentityAgent=none", "-i", keyFile];
}

/**
 * Builds the ProxyCommand for a jump host. It starts a second ssh process, which needs its own copy of the options.
 * `folder` is the path prefix for the key file and known_hosts, such as ".state/dev/".
 */
export function proxyCommand({ keyFile, destination }: Login, folder = ""): string {
    const key = keyFile === undefined ? "-o ForwardAgent=no" : `-i ${folder}${keyFile}`;
    const identities = keyFile === undefined ? "IdentityFile=none" : "IdentitiesOnly=yes";
    const options = `-F none -o BatchMode=yes -o ${identities} -o StrictHostKeyChecking=yes`;
    return `ssh ${key} -o UserKnownHostsFile=${folder}known_hosts ${options} -W %h:%p ${destination}`;
}

/** Options that disable prompts, and accept only the pinned host key. */
export function strictOptions(timeoutSeconds = connectSeconds): string[] {
    const settings = [
        "BatchMode=yes",
        "StrictHostKeyChecking=yes",
        "GlobalKnownHostsFile=none",
        `ConnectTimeout=${timeoutSeconds}`,
        "ServerAliveInterval=5",
        "LogLevel=ERROR",
    ];
    return ["-F", "none", "-T", ...settings.flatMap((setting) => ["-o", setting])];
}

/** The full `ssh` argument list that runs a command as root, with a time limit. */
export function sshArguments({ ssh }: Pick<SshTarget, "ssh">, { command, limitSeconds }: Omit<Job, "input">): string[] {
    return [...strictOptions(), ...ssh, `sudo --non-interactive timeout --kill-after=5 ${limitSeconds} ${command}`];
}

export const sshIsMissing = "ssh is missing; install the OpenSSH client";

/** Runs a command as root on a machine, over SSH. Returns failures instead of throwing. */
export async function runAsRoot(machine: SshTarget, job: Job): Promise<SshResult> {
    const hasJumpHost = machine.ssh.some((argument) => argument.startsWith("ProxyCommand="));
    let timeouts = 0;
    let result = await runOnce(machine, job);
    for (let attempt = 1; attempt < 8 && result.code === 255 && result.stdout === ""; attempt += 1) {
        // A small jump host may be too slow for many logins at once. A frozen machine looks the same, so retry once.
        const isSlow = hasJumpHost && result.stderr.includes("timed out during banner exchange") && ++timeouts === 1;
        if (!isSlow && !throttled.test(result.stderr)) {
            break;
        }
        await setTimeout(attempt * 500 * Math.random());
        result = await retries(() => runOnce(machine, job));
    }
    return result;
}

async function runOnce(machine: SshTarget, job: Job): Promise<SshResult> {
    const { code, exitCode, stdout, stderr } = await execa("ssh", sshArguments(machine, job), {
        cwd: machine.keyFolder,
        input: job.input,
        timeout: (connectSeconds + job.limitSeconds + 5) * 1000,
        maxBuffer: longestOutput,
        stripFinalNewline: false,
        reject: false,
    });
    return code === "ENOENT"
        ? { code: 1, stdout: "", stderr: sshIsMissing }
        : { code: exitCode ?? null, stdout, stderr };
}

/** Runs a command as root on a machine and returns its stdout. Throws with its stderr if it fails. */
export async function outputOf(machine: SshTarget & { readonly name: string }, job: Job): Promise<string> {
    const { code, stdout, stderr } = await runAsRoot(machine, job);
    if (code !== 0) {
        // The remote scripts also run during `pulumi up`, so their error messages advise rerunning `pulumi up`. Here
        // the user should rerun the CLI command instead, so rewrite that advice.
        const message = stderr
            .replace(/^ +retry: .*\n/m, "")
            .replaceAll("`pulumi up`", "this command")
            .trim();
        const silent = code === null || code === 124 ? `timed out after ${job.limitSeconds} s` : `exit code ${code}`;
        throw new Error(`on ${machine.name}: ${message || silent}`);
    }
    return stdout;
}
