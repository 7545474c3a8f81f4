import { Option } from "commander";
import type { CommandDefinition } from "../../stack/command";
import type { RepairOptions } from "./main";

export const repairCommand: CommandDefinition = {
    name: "repair",
    summary: "fix drift, such as stopped services or edited files",
    description:
        "Lists the repairs needed to restore the configured state, asks for confirmation, and changes only what is wrong. This command deletes no data. For problems with Kubernetes objects that you created, it only prints advice.",
    examples: [
        ["--stack prod", "Show the repairs, and ask before making them"],
        ["--dry-run", "Only show the repairs"],
        ["--yes", "Repair without asking"],
    ],
    exitCodes: {
        0: "the cluster is healthy",
        1: "a problem remains, for example because pending configuration changes blocked the repair",
        2: "something could not be checked, or the repair could not start or was not confirmed",
    },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command
            .option("-y, --yes", "skip the confirmation prompt")
            .addOption(new Option("--dry-run", "change nothing").conflicts("yes"));
    },
    run: async (stack, command) => (await import("./main.js")).repair(stack, command.opts<RepairOptions>()),
};
