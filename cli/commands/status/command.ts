import { Option } from "commander";
import type { CommandDefinition } from "../../stack/command";
import { readOptions } from "./options";

export const statusCommand: CommandDefinition = {
    name: "status",
    summary: "check the health of the cluster",
    description:
        "Queries the cluster's machines and API server, prints their health, and writes it to status.html below .state/STACK. Changes nothing in the cluster.",
    examples: [
        ["--stack prod", "Show the health of nodes, etcd, load balancers and certificates"],
        ["--json --certificate-days 60", "Print JSON, and report certificates that expire within 60 days"],
    ],
    exitCodes: { 0: "healthy", 1: "something is wrong", 2: "no problem was found, but something could not be checked" },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command
            .option("--json", "print only JSON")
            .option("--certificate-days <days>", "report certificates that expire sooner than this", "30")
            .addOption(new Option("--server <url>", "override the kubeconfig's API server URL").hideHelp());
    },
    async run(stack, command) {
        const options = readOptions(command.opts());
        return (await import("./main.js")).showStatus(stack, options);
    },
};
