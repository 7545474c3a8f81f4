import type { CommandDefinition } from "../../stack/command";

export const pulumiCommand: CommandDefinition = {
    name: "pulumi",
    summary: "run pulumi on the stack",
    description:
        "Runs pulumi with the project's Pulumi CLI, backend and stack. Put the options below first; everything after them is passed to pulumi.",
    examples: [
        ["preview --diff", "Show every resource that an update would change"],
        ["--stack prod stack output nodes", "Print an output of another stack"],
    ],
    exitCodes: {
        0: "pulumi succeeded",
        1: "a check failed before pulumi was started (a failure of pulumi itself returns pulumi's exit code)",
    },
    errorCode: 1,
    configure: (command) => {
        command.argument("[arguments...]", "the pulumi command and flags").passThroughOptions().allowUnknownOption();
    },
    run: async (stack, command) => (await import("./main.js")).pulumi(stack, command.args),
};
