import { Option } from "commander";
import { addSourceOptions } from "../../setup/sourceOptions";
import type { CommandDefinition } from "../../stack/command";
import type { UpOptions } from "./main";

export const upCommand: CommandDefinition = {
    name: "up",
    summary: "create or update the cluster (npm start)",
    description:
        "Checks the prerequisites on this computer, and installs missing tools such as Pulumi. Then runs pulumi up and writes the kubeconfig. When run in a terminal with platform 'hosts' or 'aws', this command first shows the planned changes, and asks for confirmation if any is irreversible.",
    examples: [
        ["--merge-kubeconfig", "Create the cluster, and make kubectl use it"],
        ["--stack prod --reviewed review.json", "Apply exactly what was reviewed"],
    ],
    exitCodes: {
        0: "the cluster is up to date",
        1: "a check failed, or you did not confirm (if pulumi fails, its exit code is returned instead)",
    },
    errorCode: 1,
    configure: (command) => {
        command
            .argument("[flags...]", "passed to pulumi up")
            .allowUnknownOption()
            .option("-y, --yes", "skip the review and the confirmation prompt")
            .option("--merge-kubeconfig", "then add the cluster to your kubeconfig, and switch to its context")
            .option("--reviewed <file>", "update only if the changes match this saved review (see review --save)")
            .addOption(new Option("--dry-run").hideHelp());
        addSourceOptions(command);
    },
    run: async (stack, command) => (await import("./main.js")).up(stack, command.opts<UpOptions>(), command.args),
};
