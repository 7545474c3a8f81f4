import { Option } from "commander";
import { addSourceOptions } from "../../setup/sourceOptions";
import type { CommandDefinition } from "../../stack/command";

export const conformanceCommand: CommandDefinition = {
    name: "conformance",
    summary: "run the Kubernetes conformance suite",
    description:
        "Runs the Kubernetes conformance suite on the cluster, in batches. Results are saved, so a later run skips the specs that have passed. By default, the suite is downloaded if possible. With --offline, the suite and substitutes for its container images are built from source.",
    examples: [
        ["--yes", "Start or resume the suite, and allow it to disrupt workloads"],
        ["--yes --only sig-network", "Run the networking specs"],
        ["--gateway", "Run the core HTTP tests of Gateway API"],
    ],
    exitCodes: {
        0: "all specs passed",
        1: "a spec failed, or some specs are still to be run",
        2: "an error kept the suite from running",
    },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command
            .option("--yes", "allow the suite to disrupt the cluster's workloads", false)
            .option("--parallel <number>", "number of specs to run in parallel", "4")
            .option("--only <text>", "run only the specs whose names contain this text")
            .option("--anew", "discard earlier results", false)
            .option("--whole", "run all specs serially, as certification requires; discards earlier results", false)
            .addOption(
                new Option("--gateway", "run only the Gateway API core HTTP tests; needs Go").conflicts([
                    "whole",
                    "parallel",
                ]),
            );
        addSourceOptions(command);
    },
    async run(stack, command) {
        if (command.getOptionValue("gateway") === true) {
            return (await import("./gateway.js")).runGatewayConformance(stack, command.opts());
        }
        return (await import("./main.js")).runConformance(stack, command.opts());
    },
};
