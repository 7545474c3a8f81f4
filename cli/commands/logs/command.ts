import { InvalidArgumentError } from "commander";
import type { CommandDefinition } from "../../stack/command";
import type { LogsOptions } from "./main";

export const logsCommand: CommandDefinition = {
    name: "logs",
    summary: "collect logs into one archive for a bug report",
    description:
        "Collects versions, the stack's configuration, the status, events, journals, and the logs of kubeadm and the control plane. Keys, tokens and passwords are removed; names and addresses are not. It also works with dead machines and after a failed update, and changes nothing in the cluster. For the log of your own pod, use kubectl logs.",
    examples: [
        ["", "Write logs-STACK-TIME.tar.gz"],
        ["--lines 200 --output report.tar.gz worker-2", "Collect less, from one machine"],
    ],
    exitCodes: { 0: "the archive was written; its problems.txt lists what is missing", 1: "no archive was written" },
    errorCode: 1,
    selectsCluster: true,
    configure(command) {
        command
            .argument("[nodes...]", "the machines to collect from; defaults to all")
            .option("-o, --output <file>", "the archive to create")
            .option(
                "--lines <count>",
                "how many of the last lines of each log to collect, up to 500 kB",
                readCount,
                2000,
            );
    },
    run: async (stack, command) => (await import("./main.js")).logs(stack, command.args, command.opts<LogsOptions>()),
};

function readCount(text: string): number {
    if (!/^[1-9]\d{0,4}$/.test(text)) {
        throw new InvalidArgumentError("Use a number from 1 to 99999.");
    }
    return Number(text);
}
