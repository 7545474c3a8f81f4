import type { CommandDefinition } from "../../stack/command";

export const kubeconfigCommand: CommandDefinition = {
    name: "kubeconfig",
    summary: "print the admin kubeconfig, or merge it into yours",
    description:
        "Prints the cluster's admin kubeconfig. With --merge, adds the cluster to the kubeconfig that kubectl uses (KUBECONFIG, or ~/.kube/config) and makes it the current context. Entries of other clusters are never changed. If only SSH reaches the API server, the merged context opens a tunnel on demand.",
    examples: [
        ["--merge", "Make kubectl and Helm use the cluster"],
        ["--stack prod > prod.yaml", "Save the kubeconfig, which contains the admin's key"],
    ],
    exitCodes: { 0: "success", 1: "the kubeconfig could not be read or merged" },
    errorCode: 1,
    selectsCluster: true,
    configure(command) {
        command.option("--merge", "add the cluster to your kubeconfig, and switch to its context");
    },
    async run(stack, command) {
        const { merge, print } = await import("./main.js");
        await (command.opts<{ merge?: true }>().merge ? merge(stack) : print(stack));
        return 0;
    },
};
