import type { StandaloneCommandDefinition } from "../../stack/command";

export const importCommand: StandaloneCommandDefinition = {
    name: "import",
    summary: "convert a kubeadm configuration into a stack file",
    description:
        "Converts a kubeadm configuration (v1beta3 or v1beta4, with kubelet and kube-proxy documents) into configuration keys, and prints them. Lists on stderr each field that was not carried over, and each value that would fail validation. Changes no file and no cluster.",
    examples: [
        ["kubeadm.yaml > Pulumi.new.yaml", "Create a new stack file"],
        ["init.yaml join.yaml --json", "Convert several files, and print the result as JSON"],
    ],
    exitCodes: {
        0: "every field was converted or can safely be left out",
        1: "some fields could not be converted, or have invalid values",
        2: "the input could not be read",
    },
    errorCode: 2,
    configure(command) {
        command
            .argument("<files...>", "YAML or JSON files; use '-' to read standard input")
            .option("--json", "print the config keys and the conversion report as one JSON object");
    },
    async runWithoutStack(command) {
        return (await import("./main.js")).runImport(command.args, command.opts());
    },
};
