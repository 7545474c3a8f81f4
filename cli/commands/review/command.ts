import { Option } from "commander";
import type { CommandDefinition } from "../../stack/command";
import type { ReviewOptions } from "./main";

const formats = ["json", "markdown", "gitlab", "against"];

export const reviewCommand: CommandDefinition = {
    name: "review",
    summary: "show what pulumi up would do to each machine",
    description: "Shows what pulumi up would do to each machine. Changes nothing.",
    examples: [
        ["--stack prod", "Show the planned changes for stack prod"],
        ["--markdown --save review.json", "Print the review as Markdown, and save it for use with up --reviewed"],
    ],
    exitCodes: {
        0: "the update can be applied",
        1: "the update would be rejected, or differs from the saved review given with --against",
        2: "the review failed",
    },
    errorCode: 2,
    selectsCluster: true,
    configure: (command) => {
        for (const option of [
            new Option("--json", "print JSON"),
            new Option("--markdown", "print the review as Markdown, for use as a pull request comment"),
            new Option("--gitlab", "print the review as Markdown, and post it to the merge request of this GitLab job"),
            new Option("--against <file>", "check that the update still matches this saved review"),
        ]) {
            command.addOption(option.conflicts(formats.filter((name) => name !== option.name())));
        }
        command.option("--save <file>", "also save the review to this file, for use with --against or up --reviewed");
    },
    run: async (stack, command) => (await import("./main.js")).review(stack, command.opts<ReviewOptions>()),
};
