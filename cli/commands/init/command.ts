import { Option } from "commander";
import type { StandaloneCommandDefinition } from "../../stack/command";
import type { InitOptions } from "./settings";

export const initCommand: StandaloneCommandDefinition = {
    name: "init",
    summary: "check your servers, and write a stack file for them",
    description:
        "Logs in to each server as your ssh does, finds its address and host key, and checks that it can become a node. Then writes Pulumi.STACK.yaml, and the project's files if they are missing. Changes no server.",
    examples: [
        ["prod ops@srv1 ops@srv2 ops@srv3 --virtual-address 10.0.0.10", "Three control planes that share an address"],
        ["lab ops@srv1 --set ingress=traefik", "One server, and a further configuration key"],
        ["prod --inventory hosts.ini --endpoint api.example.com", "An Ansible inventory, and your own load balancer"],
        ["prod --aws eu-central-1", "A cluster on EC2"],
    ],
    exitCodes: { 0: "the stack file was written", 1: "there are problems, and no stack file was written" },
    errorCode: 1,
    configure(command) {
        const ofServers = ["virtualAddress", "inventory", "acceptHostKeys", "sshConfig"];
        command
            .argument("<stack>", "name of the new stack")
            .argument("[servers...]", "each as [user@]host[:port], control planes first")
            .option("--virtual-address <ip>", "an unused address in the servers' subnet, for the API server")
            .option("--endpoint <host[:port]>", "your own load balancer or DNS name for the API server")
            .option(
                "--control-planes <count>",
                "1, 3, 5 or 7; the other servers become workers (default: 3, or 1 with fewer than three servers)",
            )
            .option("-i, --inventory <file>", "read the servers from an Ansible or Kubespray inventory (INI or YAML)")
            .addOption(new Option("--aws <region>", "write a stack that creates EC2 instances").conflicts(ofServers))
            .option("--accept-host-keys", "trust host keys that are not in known_hosts, without asking")
            .option("-F, --ssh-config <file>", "use this file instead of ~/.ssh/config")
            .option(
                "--set <key=value>",
                "set a configuration key to a YAML value; can be repeated",
                (value: string, earlier: readonly string[] | undefined) => [...(earlier ?? []), value],
            )
            .option("-C, --cwd <folder>", "run as if started in the given folder");
    },
    async runWithoutStack(command) {
        const [stack = "", ...servers] = command.args;
        return (await import("./main.js")).init(stack, servers, command.opts<InitOptions>());
    },
};
