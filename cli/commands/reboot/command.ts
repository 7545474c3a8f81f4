import type { CommandDefinition } from "../../stack/command";

export const rebootCommand: CommandDefinition = {
    name: "reboot",
    summary: "reboot nodes and etcd members, one at a time",
    description:
        "Reboots nodes and etcd members one at a time. Each node is drained first. A machine is rebooted only while all others are healthy. After an interruption, run this command without arguments to continue.",
    examples: [
        ["", "Reboot the machines whose operating system requires it"],
        ["worker-1 worker-2", "Reboot these machines"],
        ["--all --stack prod", "Reboot all nodes and etcd members"],
    ],
    exitCodes: {
        0: "the machines were rebooted, or none needed a reboot",
        2: "a check or a reboot failed, and the remaining machines were not rebooted",
    },
    errorCode: 2,
    selectsCluster: true,
    configure(command) {
        command.argument("[names...]", "the machines to reboot").option("--all", "reboot all nodes and etcd members");
    },
    async run(stack, command) {
        const { all = false } = command.opts<{ all?: boolean }>();
        if (all && command.args.length > 0) {
            throw new Error(`--all cannot be combined with ${command.args.join(", ")}; give machine names or --all`);
        }
        await (await import("./main.js")).reboot(stack, all ? "all" : command.args);
        return 0;
    },
};
