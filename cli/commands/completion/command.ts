import { Argument } from "commander";
import type { StandaloneCommandDefinition } from "../../stack/command";
import { scripts } from "./scripts";

export const completionCommand: StandaloneCommandDefinition = {
    name: "completion",
    summary: "print the completion script for bash, zsh or fish",
    description:
        "Prints a script that completes commands, options, stacks and the machines in `hosts`. It completes the command pulumi-kubeadm, not npx, so put the project's node_modules/.bin on PATH.",
    examples: [
        ["bash >> ~/.bashrc", "Install it for bash"],
        ["zsh >> ~/.zshrc", "Install it for zsh"],
        ["fish > ~/.config/fish/completions/pulumi-kubeadm.fish", "Install it for fish"],
    ],
    exitCodes: { 0: "success", 2: "the shell is not supported" },
    errorCode: 2,
    configure(command) {
        command.addArgument(new Argument("<shell>", "your shell").choices(Object.keys(scripts)));
    },
    runWithoutStack({ args: [shell = ""] }) {
        console.log(scripts[shell]);
        return Promise.resolve(0);
    },
};

/** What the completion scripts call. */
export const completeCommand: StandaloneCommandDefinition = {
    name: "__complete",
    summary: "list completions",
    description: "Prints the completions of the last word, each with a tab and its description.",
    examples: [["-- status --f", "Complete an option"]],
    exitCodes: { 0: "success" },
    errorCode: 2,
    isHidden: true,
    configure(command) {
        command.argument("[words...]");
    },
    async runWithoutStack(command) {
        const { complete } = await import("./complete.js");
        const { projectNames } = await import("./projectNames.js");
        for (const candidate of await complete(command.parent ?? command, command.args, projectNames)) {
            console.log(candidate.join("\t"));
        }
        return 0;
    },
};
