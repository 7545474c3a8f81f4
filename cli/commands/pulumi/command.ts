import type { CommandDefinition } from "../../stack/command";

export const pulumiCommand: CommandDefinition = {
    name: "pulumi",
    summary: "run pulumi on the stack",
    description:
        "Runs pulumi with the project's Pulumi CLI, backend and stack. This command's own options must come first; all later arguments are passed to pulumi.",
    examples: [
        ["preview --diff", "Show every resource that an update would change"],
        ["--stack prod stack output nodes", "Print the 'nodes' output of stack prod"],
    ],
    exitCodes: {
        0: "pulumi succeeded",
        1: "a check failed before pulumi was started (if pulumi fails, its exit code is returned instead)",
    },
    errorCode: 1,
    configure: (command) => {
        command.argument("[arguments...]", "the pulumi command and flags").passThroughOptions().allowUnknownOption();
    },
    run: async (stack, command) => (await import("./main.js")).pulumi(stack, command.args),
};
