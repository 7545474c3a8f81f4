import type { CommandDefinition } from "../../stack/command";

export const sshCommand: CommandDefinition = {
    name: "ssh",
    summary: "log in to a machine, or run a command on it",
    description:
        "Runs ssh with the stack's key, pinned host key and jump host. This command's own options must come before the machine. As with ssh, the machine's shell interprets the command.",
    examples: [
        ["control-plane-1", "Open a shell"],
        ["--stack prod worker-2 sudo journalctl -u kubelet -n 50", "Run a command"],
        ["", "List the machines"],
    ],
    exitCodes: { 0: "success", 255: "the login failed (if the command runs, its exit code is returned)" },
    errorCode: 255,
    selectsCluster: true,
    configure(command) {
        command
            .argument("[node]", "a machine's name, Node name or SSH host")
            .argument("[command...]", "the command to run instead of a shell")
            .option("-t, --tty", "give the command a terminal, as top or an editor needs")
            .passThroughOptions();
    },
    run: async (stack, command) => (await import("./main.js")).ssh(stack, command.args, command.opts<{ tty?: true }>()),
};
