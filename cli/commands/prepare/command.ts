import { Option } from "commander";
import { addSourceOptions } from "../../setup/sourceOptions";
import type { CommandDefinition } from "../../stack/command";
import type { PrepareOptions } from "./main";

/** The `prepare` command, hidden from the help. Tests, benchmarks and scripts/download-mirror.sh use it. */
export const prepareCommand: CommandDefinition = {
    name: "prepare",
    summary: "install missing tools, then run the command given after --",
    description:
        "Installs the same tools as `up`, then runs a program with the project's Pulumi CLI first on PATH. " +
        "Exits with that program's exit code. Does not change the stack.",
    examples: [
        ["--offline -- npx mocha test/e2e/cluster.test.ts", "Build the tools from source, then run a test"],
        ["--list-software amd64 --kubernetes 1.36.4", "List the files and images needed for Kubernetes 1.36.4"],
    ],
    exitCodes: {
        0: "success",
        1: "installation failed",
    },
    errorCode: 1,
    isHidden: true,
    configure(command) {
        addSourceOptions(command);
        command
            .argument("[program...]", "the program and its arguments, after --")
            .option("--kubernetes <version...>", "also fetch these Kubernetes versions for local clusters")
            .option("--plugins-on-path", "extend PATH with the Pulumi plugins that --offline builds from source")
            .option("--download", "only download Kubernetes into the local mirror, and print the mirror's folder")
            .option("--without-images", "limit --download of Kubernetes to files")
            .option("--addons", "make --list-software or --download take the stack's addons instead of Kubernetes")
            .addOption(
                new Option(
                    "--list-software <architecture>",
                    "only list the files and images that a mirror needs",
                ).choices(["amd64", "arm64"]),
            );
    },
    async run(stack, command) {
        const { prepare } = await import("./main.js");
        return prepare(stack, command.opts<PrepareOptions>(), command.args);
    },
};
