import { basename, join } from "node:path";
import { replaceEnvironment } from "../../components/machine/intent";
import { requireAgent } from "../../components/machine/sshAgent";
import { messageOf } from "../../config/values/readers";
import { usesBuiltInBackend } from "./backend";
import { ReportedError } from "./command";
import { provideLoginKeys } from "./loginKeys";
import { capture, runForeground } from "./process";
import { configuredLogin, hideAgent } from "./sshAgent";
import type { Stack } from "./stack";

/**
 * The path of a git-ignored copy of Pulumi.STACK.yaml, used when the Pulumi state is in `.state/`. Pulumi writes its
 * encryption salt to this copy, so the committed file stays unchanged.
 */
export function workingStackFile({ folder, file }: Stack): string {
    return join(folder, basename(file));
}

/** The flags that point Pulumi at the git-ignored copy of Pulumi.STACK.yaml, if the state is in `.state/`. */
export function configFlags(stack: Stack): string[] {
    return usesBuiltInBackend(stack) ? ["--config-file", workingStackFile(stack)] : [];
}

/** Whether a `pulumi` subcommand, or its alias, may run the Pulumi program. */
export function runsProgram(command = ""): boolean {
    return ["up", "update", "preview", "pre", "destroy", "down", "dn", "refresh"].includes(command);
}

function changesMachines([command = "", ...flags]: readonly string[]): boolean {
    return ["up", "update", "destroy", "down", "dn"].includes(command) && !flags.includes("--preview-only");
}

/** Provides the SSH agent for a stack with `hostsAgent`. A preview works without one, but cannot check the cluster. */
function prepareAgent(args: readonly string[]): void {
    if (changesMachines(args)) {
        provideLoginKeys();
        requireAgent();
        return;
    }
    try {
        provideLoginKeys();
    } catch (error) {
        console.error(`warning: ${messageOf(error)}`);
    }
}

/** Builds the full argument list for a `pulumi` subcommand on this stack, and provides the SSH agent that it needs. */
export function pulumiArguments(stack: Stack, args: readonly string[]): string[] {
    const isManaged = stack.isProgram && runsProgram(args[0]);
    if (isManaged && configuredLogin(stack) === "agent") {
        prepareAgent(args);
    }
    const flags = [
        "--stack",
        stack.qualifiedName,
        // --skip-plugin-pre-install delays each plugin's download until its first use. Otherwise every stack would
        // download the large AWS plugin, because the AWS SDK is in node_modules.
        ...(isManaged ? ["--skip-plugin-pre-install", ...configFlags(stack)] : []),
    ];
    return ["--cwd", stack.project, ...withFlags(args, flags)];
}

/** Appends flags to a command line, before a `--` if it has one. */
export function withFlags(args: readonly string[], flags: readonly string[]): string[] {
    const end = args.includes("--") ? args.indexOf("--") : args.length;
    return [...args.slice(0, end), ...flags, ...args.slice(end)];
}

/** Runs a `pulumi` command on the stack, attached to this terminal. If it fails, the CLI exits with the same code. */
export async function runPulumi(stack: Stack, args: readonly string[]): Promise<void> {
    const exitCode = await runForeground("pulumi", pulumiArguments(stack, args), replaceEnvironment(args));
    if (exitCode !== 0) {
        throw new ReportedError(exitCode);
    }
}

/** Runs a `pulumi` command on the stack and returns its stdout. Throws with Pulumi's error message. */
export async function pulumiOutput(stack: Stack, args: readonly string[], input?: string): Promise<string> {
    const options = input === undefined ? {} : { input };
    const { exitCode, stdout, stderr } = await capture("pulumi", pulumiArguments(stack, args), options);
    if (exitCode !== 0) {
        throw new Error(`pulumi ${args.join(" ")} failed for stack ${stack.qualifiedName}: ${stderr.trim()}`);
    }
    return stdout;
}

/** Sets the environment variables that Pulumi needs to run this project. */
export function setProgramEnvironment(stack?: Pick<Stack, "file">): void {
    // Raise Pulumi's parallelism, because one node's script may wait for another node's script, so both must run at
    // once. The default of 4 operations per CPU can be too low.
    process.env["PULUMI_PARALLEL"] ||= "64";
    // If the stack logs in with its own SSH key, unset SSH_AUTH_SOCK. Otherwise the keys in the user's SSH agent would
    // be tried too, and each of them counts against sshd's MaxAuthTries.
    if (stack === undefined || configuredLogin(stack) === "key") {
        hideAgent();
    }
    // Bypass any HTTP proxy for the gRPC connection to the Pulumi engine, which listens on localhost.
    process.env["no_grpc_proxy"] = "127.0.0.1,localhost";
}
