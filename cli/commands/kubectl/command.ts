import type { CommandDefinition } from "../../stack/command";

export const kubectlCommand: CommandDefinition = {
    name: "kubectl",
    summary: "run kubectl on the cluster",
    description:
        "Runs kubectl with the cluster's kubeconfig, through an SSH tunnel if the API server is private. This command's own options must come first; all later arguments are passed to kubectl.",
    examples: [
        ["get nodes", "List the nodes"],
        ["--stack prod exec web -- ls /", "Run a command in a pod, using stack prod"],
    ],
    exitCodes: { 0: "success", 1: "kubectl could not be started (if kubectl runs, its exit code is returned)" },
    errorCode: 1,
    selectsCluster: true,
    configure(command) {
        command
            .argument("[arguments...]", "passed to kubectl")
            .passThroughOptions()
            .allowUnknownOption()
            // Replace Commander's help option, which would also react to a -h that is meant for kubectl.
            .helpOption(false)
            .option("-h, --help", "display help for command")
            .on("option:help", () => command.help());
    },
    async run(stack, { args }) {
        return (await import("./main.js")).runKubectl(stack, args);
    },
};
