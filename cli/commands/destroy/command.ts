import { addSourceOptions } from "../../setup/sourceOptions";
import type { CommandDefinition } from "../../stack/command";
import type { DestroyOptions } from "./main";

export const destroyCommand: CommandDefinition = {
    name: "destroy",
    summary: "destroy the cluster (npm stop)",
    description:
        "Destroys the cluster and removes its stack. On platforms 'hosts' and 'aws', it asks for confirmation in a terminal. On those platforms it also keeps the Pulumi state, passphrase and backups in .state/STACK@TIME. If the stack has not finished taking over an existing cluster (npm run adopt), --keep-cluster is implied.",
    examples: [
        ["", "Destroy the cluster of stack dev"],
        ["--stack staging --dry-run", "Show what would be deleted"],
        ["--stack prod --keep-cluster", "Stop managing a cluster, and leave it running"],
    ],
    exitCodes: {
        0: "the cluster was destroyed, or there was nothing to destroy",
        1: "a check failed, or you did not confirm (if pulumi fails, its exit code is returned instead)",
    },
    errorCode: 1,
    configure: (command) => {
        command
            .option("--dry-run", "only preview the destroy")
            .option("--keep-cluster", "remove the stack, but leave the cluster running; requires platform: hosts")
            .option("-y, --yes", "skip the confirmation prompt");
        addSourceOptions(command);
    },
    run: async (stack, command) => (await import("./main.js")).destroy(stack, command.opts<DestroyOptions>()),
};
