import type { Command } from "commander";
import type { CommandDefinition } from "../../stack/command";
import { readRequest } from "./request";

export const backupCommand: CommandDefinition = {
    name: "backup",
    summary: "take, list, download or test etcd snapshots",
    description:
        "Takes an etcd snapshot on a healthy member, downloads it to .state/STACK/backups/, verifies its checksum and prints its path. To download an existing snapshot instead, pass its name from --list.",
    examples: [
        ["--stack prod", "Take a snapshot and download it"],
        ["--list", "List the snapshots on this computer, on the machines and in S3"],
        ["s3://backups/prod/etcd-20261121T120000Z-scheduled.db.gz.enc", "Download and decrypt a snapshot"],
        ["--prove kubectl get deployments --all-namespaces", "Test-restore the newest snapshot and query it"],
    ],
    exitCodes: {
        0: "success",
        1: "failure (if kubectl or Docker fails during --prove, its exit code is returned instead)",
    },
    errorCode: 1,
    selectsCluster: true,
    configure(command) {
        command
            .usage("[options] [SNAPSHOT] [kubectl ARGUMENT...]")
            .argument("[arguments...]")
            .option("--list", "list the snapshots")
            .option("--prove", "test-restore SNAPSHOT (default: the newest) in a container; needs Docker on Linux");
        passThroughAfterKubectl(command);
    },
    async run(stack, command) {
        const request = readRequest(command.opts(), command.args);
        return (await import("./main.js")).backUp(stack, request);
    },
};

/**
 * Stops option parsing at the word `kubectl`, so that the remaining arguments go to kubectl. Commander's
 * passThroughOptions cannot do this: it stops at the first positional argument.
 */
function passThroughAfterKubectl(command: Command): void {
    const parse = command.parseOptions.bind(command);
    command.parseOptions = (args) => {
        const start = args.includes("--prove") ? args.indexOf("kubectl", args.indexOf("--prove")) : -1;
        const end = start === -1 ? args.length : start;
        const { operands, unknown } = parse(args.slice(0, end));
        return { operands: [...operands, ...args.slice(end)], unknown };
    };
}
