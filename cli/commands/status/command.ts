import { Option } from "commander";
import type { CommandDefinition } from "../../stack/command";
import { defaultLimits } from "../../health/rules/rule";
import { formats, readOptions } from "./options";

export const statusCommand: CommandDefinition = {
    name: "status",
    summary: "check the health of the cluster",
    description:
        "Queries the cluster's machines and API server, prints their health, and writes it to .state/STACK/status.html. Changes nothing in the cluster.",
    examples: [
        ["--stack prod", "Show the health of nodes, etcd, load balancers and certificates"],
        ["--json --certificate-days 60", "Print JSON, and report certificates that expire within 60 days"],
        ["--upgrade-to 1.37.3", "Also report what would block an upgrade to Kubernetes 1.37.3"],
        ["--format prometheus", "Print metrics for the textfile collector of node_exporter"],
    ],
    exitCodes: { 0: "healthy", 1: "something is wrong", 2: "no problem was found, but something could not be checked" },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command
            .option("--json", "print only JSON")
            .addOption(new Option("--format <format>", "the output format").choices(formats).conflicts("json"))
            .option("--upgrade-to <version>", "also report what would block an upgrade to this Kubernetes version")
            .option(
                "--certificate-days <days>",
                "report certificates that expire within this many days",
                String(defaultLimits.certificateDays),
            )
            .addOption(new Option("--server <url>", "override the kubeconfig's API server URL").hideHelp());
    },
    async run(stack, command) {
        const options = readOptions(command.opts());
        return (await import("./main.js")).showStatus(stack, options);
    },
};
