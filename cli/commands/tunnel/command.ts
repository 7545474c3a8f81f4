import { InvalidArgumentError } from "commander";
import type { CommandDefinition } from "../../stack/command";

export const tunnelCommand: CommandDefinition = {
    name: "tunnel",
    summary: "forward a local port to the API server over SSH",
    description:
        "Opens an SSH tunnel from 127.0.0.1 to the API server, and prints the path of a kubeconfig that uses it. Runs until Ctrl-C, and reopens the tunnel if it breaks. The other commands and a merged kubeconfig open their own tunnels.",
    examples: [
        ["", "Open a tunnel"],
        ["--stack prod --port 8443", "Choose the local port"],
    ],
    exitCodes: { 0: "you closed the tunnel", 1: "the tunnel could not be opened" },
    errorCode: 1,
    selectsCluster: true,
    configure(command) {
        command.option(
            "--port <port>",
            "the local port; defaults to localApiPort for a private endpoint on AWS, otherwise to a free port",
            readPort,
        );
    },
    run: async (stack, command) => (await import("./main.js")).tunnel(stack, command.opts<{ port?: number }>().port),
};

function readPort(text: string): number {
    if (!/^[1-9]\d*$/.test(text) || Number(text) > 65535) {
        throw new InvalidArgumentError("Use a number from 1 to 65535.");
    }
    return Number(text);
}
