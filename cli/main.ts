import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { Command, type CommanderError } from "commander";
import { packageRoot } from "../base/packageRoot";
import { adoptCommand } from "./commands/adopt/command";
import { backupCommand } from "./commands/backup/command";
import { cisCommand } from "./commands/cis/command";
import { conformanceCommand } from "./commands/conformance/command";
import { destroyCommand } from "./commands/destroy/command";
import { importCommand } from "./commands/import/command";
import { kubectlCommand } from "./commands/kubectl/command";
import { mirrorCommand } from "./commands/mirror/command";
import { prepareCommand } from "./commands/prepare/command";
import { pulumiCommand } from "./commands/pulumi/command";
import { rebootCommand } from "./commands/reboot/command";
import { repairCommand } from "./commands/repair/command";
import { reviewCommand } from "./commands/review/command";
import { statusCommand } from "./commands/status/command";
import { upCommand } from "./commands/up/command";
import { type CommandDefinition, ReportedError, type StandaloneCommandDefinition } from "./stack/command";
import { setProgramEnvironment } from "./stack/pulumi";
import { inProjectTerms, locateStack, type Stack, type StackOptions } from "./stack/stack";

type Definition = CommandDefinition | StandaloneCommandDefinition;

const definitions = [
    ...[upCommand, destroyCommand, reviewCommand, statusCommand, repairCommand, backupCommand, rebootCommand],
    ...[cisCommand, conformanceCommand, mirrorCommand, importCommand, adoptCommand],
    ...[kubectlCommand, pulumiCommand, prepareCommand],
];

/** The exit code for a missing or unknown subcommand. */
const usageCode = 2;

function createProgram(): Command {
    const { version } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as { version: string };
    const program = new Command("pulumi-kubeadm")
        .description("Operates the kubeadm clusters of a Pulumi stack.")
        .version(version)
        .enablePositionalOptions()
        .showHelpAfterError("Use --help for the options and examples.")
        .exitOverride(exitWith(usageCode));
    addStackOptions(program);
    for (const definition of definitions) {
        addCommand(program, definition);
    }
    return program.addHelpText("after", "\nExample:\n  pulumi-kubeadm status --stack prod");
}

function addStackOptions(command: Command): void {
    command
        .option("-C, --cwd <folder>", "run as if started in the given folder")
        .option(
            "-s, --stack <name>",
            "stack name; defaults to PULUMI_STACK if set, otherwise to dev (in your own Pulumi program: to Pulumi's current stack)",
        );
}

function addCommand(program: Command, definition: Definition): void {
    const command = program
        .command(definition.name, { hidden: definition.isHidden === true })
        .summary(definition.summary)
        .description(definition.description)
        .addHelpText("after", examplesAndExitCodes(definition))
        .exitOverride(exitWith(definition.errorCode));
    definition.configure(command);
    if ("run" in definition) {
        addStackOptions(command);
    }
    if (definition.selectsCluster === true) {
        command.option("--cluster <name>", "which cluster to use, if the stack has several");
    }
    command.action(async () => {
        process.exitCode = await run(definition, command, { ...program.opts(), ...command.opts() });
    });
}

function examplesAndExitCodes({ name, examples, exitCodes }: Definition): string {
    return [
        "\nExamples:",
        ...examples.flatMap(([args, purpose]) => [`  # ${purpose}`, `  pulumi-kubeadm ${name} ${args}`.trimEnd()]),
        "\nExit codes:",
        ...Object.entries(exitCodes).map(([code, meaning]) => `  ${code}  ${meaning}`),
    ].join("\n");
}

/**
 * Makes Commander throw instead of exiting. The error carries only an exit code, because Commander has already printed
 * the help or error message.
 */
function exitWith(errorCode: number): (error: CommanderError) => never {
    return ({ exitCode }) => {
        throw new ReportedError(exitCode === 0 ? 0 : errorCode);
    };
}

async function run(
    definition: Definition,
    command: Command,
    { cwd, ...options }: StackOptions & { readonly cwd?: string },
): Promise<number> {
    let stack: Stack | undefined;
    try {
        if (cwd !== undefined) {
            changeFolder(cwd);
        }
        if ("runWithoutStack" in definition) {
            return await definition.runWithoutStack(command);
        }
        stack = await locateStack(options);
        if (stack.isProgram) {
            setProgramEnvironment(stack);
        }
        return await definition.run(stack, command);
    } catch (error) {
        if (error instanceof ReportedError) {
            return error.exitCode;
        }
        const message = error instanceof Error ? error.message : String(error);
        console.error(stack === undefined ? message : inProjectTerms(stack, message));
        return definition.errorCode;
    }
}

function changeFolder(folder: string): void {
    if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
        throw new Error(`--cwd: ${folder} is not a folder`);
    }
    process.chdir(folder);
}

// A reader such as `head` may close the pipe early.
process.stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE") {
        throw error;
    }
});

createProgram()
    .parseAsync()
    .catch((error: unknown) => {
        if (!(error instanceof ReportedError)) {
            throw error;
        }
        process.exitCode = error.exitCode;
    });
