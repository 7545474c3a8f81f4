import type { CommandDefinition } from "../../stack/command";
import { variable } from "../../stack/files";
import { provideLoginKeys } from "../../stack/loginKeys";

// Save the socket of the user's SSH agent at startup. Later the CLI unsets SSH_AUTH_SOCK, to hide the agent from
// Pulumi.
const agentAtStart = variable("SSH_AUTH_SOCK");

export const adoptCommand: CommandDefinition = {
    name: "adopt",
    summary: "write the stack file for an existing cluster",
    description:
        "Reads the running kubeadm cluster on the machines listed under `hosts`, and writes the cluster's settings and private keys (encrypted) into the stack file. Lists any settings that could not be carried over. Changes no machine. Also re-adopts a cluster whose Pulumi state is lost.",
    examples: [
        ["--stack prod --dry-run", "Check the cluster, and print the settings that would be written"],
        ["--stack prod", "Write Pulumi.prod.yaml"],
    ],
    exitCodes: { 0: "the cluster can be adopted", 1: "the cluster cannot be adopted or could not be read" },
    errorCode: 1,
    configure(command) {
        command.option("--dry-run", "print the result without writing the stack file");
    },
    async run(stack, command) {
        provideLoginKeys();
        const userAgent = variable("SSH_AUTH_SOCK") ?? agentAtStart;
        return (await import("./main.js")).adopt(stack, { ...command.opts(), userAgent });
    },
};
