import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { Command, type CommanderError } from "commander";
import { packageRoot } from "../base/packageRoot";
import { adoptCommand } from "./commands/adopt/command";
import { backupCommand } from "./commands/backup/command";
import { cisCommand } from "./commands/cis/command";
import { completeCommand, completionCommand } from "./commands/completion/command";
import { conformanceCommand } from "./commands/conformance/command";
import { destroyCommand } from "./commands/destroy/command";
import { importCommand } from "./commands/import/command";
import { initCommand } from "./commands/init/command";
import { kubeconfigCommand } from "./commands/kubeconfig/command";
import { kubectlCommand } from "./commands/kubectl/command";
import { logsCommand } from "./commands/logs/command";
import { mirrorCommand } from "./commands/mirror/command";
import { prepareCommand } from "./commands/prepare/command";
import { pulumiCommand } from "./commands/pulumi/command";
import { rebootCommand } from "./commands/reboot/command";
import { repairCommand } from "./commands/repair/command";
import { reviewCommand } from "./commands/review/command";
import { sshCommand } from "./commands/ssh/command";
import { statusCommand } from "./commands/status/command";
import { tunnelCommand } from "./commands/tunnel/command";
import { upCommand } from "./commands/up/command";
import { type CommandDefinition, ReportedError, type StandaloneCommandDefinition } from "./stack/command";
import { selectLoginKeys } from "./stack/loginKeys";
import { setProgramEnvironment } from "./stack/pulumi";
import { inProjectTerms, locateStack, type Stack, type StackOptions } from "./stack/stack";

type Definition = CommandDefinition | StandaloneCommandDefinition;

const definitions = [
    initCommand,
    ...[upCommand, destroyCommand, reviewCommand, statusCommand, repairCommand, backupCommand, rebootCommand],
    ...[cisCommand, conformanceCommand, mirrorCommand, importCommand, adoptCommand],
    ...[kubeconfigCommand, kubectlCommand, sshCommand, tunnelCommand, logsCommand, pulumiCommand],
    ...[completionCommand, completeCommand, prepareCommand],
];

/** The exit code for a missing or unknown subcommand. */
const usageCode = 2;

/** Advice for the commands of similar tools. They are not aliases: `stop`, for one, should not destroy a cluster. */
const advice: readonly (readonly [names: readonly string[], text: string])[] = [
    [["start", "apply", "create", "deploy", "install", "update"], "to create or update the cluster, use up"],
    [["upgrade"], "set kubernetesVersion in the stack file, then use up; status --upgrade-to VERSION checks first"],
    [["scale", "join"], "change the nodes in the stack file, then use up"],
    [["restore"], "set restoreFrom in the stack file, then use up"],
    [["stop", "down", "delete", "reset", "uninstall"], "to delete the cluster and its data, use destroy"],
    [["plan", "preview", "diff", "validate"], "to see what an update would do, use review"],
    [["health", "check", "doctor"], "to check the cluster, use status"],
    [["new"], "to write a stack file, use init"],
    [["config", "stack", "login", "refresh"], "for the commands of Pulumi, use pulumi-kubeadm pulumi COMMAND"],
];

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
    program
        .command("version")
        .description("print the version")
        .action(() => {
            console.log(version);
        });
    for (const [names, text] of advice) {
        for (const name of names) {
            program
                .command(name, { hidden: true })
                .helpOption(false)
                .allowUnknownOption()
                .allowExcessArguments()
                .action(() => program.error(`error: unknown command '${name}'; ${text}`));
        }
    }
    const manual = `Manual, with the pages that messages cite:\n  ${join(packageRoot, "docs", "README.md")}`;
    return program.addHelpText("after", `\nExample:\n  pulumi-kubeadm status --stack prod\n\n${manual}`);
}

function addStackOptions(command: Command): void {
    command
        .option("-C, --cwd <folder>", "run as if started in the given folder")
        .option(
            "-s, --stack <name>",
            "stack name; defaults to PULUMI_STACK if set, otherwise to the project's only stack, or to dev (in your own Pulumi program: to Pulumi's current stack)",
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
            selectLoginKeys(stack);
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
