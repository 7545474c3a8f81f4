import { Script } from "../components/machine/script";
import { describedBy, type DescribedMachine, isInFront, kubeconfigOf } from "../status/described";
import { outputOf } from "../status/ssh";
import { reason } from "./plan";
import type { Action } from "./rollingReboot";

const cordon = new Script("components/node/cordon.sh", "kubectl.sh", "drained.sh", "empty-node.sh");

const commands = {
    // As updates of Debian and Ubuntu do. The file is gone after a reboot, and by nothing else.
    request: "touch /run/reboot-required",
    // A moment later, so that ssh tells whether it was taken.
    reboot: "systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot",
};

/** Does something to a machine of the cluster that a stack's outputs describe. kubectl runs on the admin machine. */
export async function act(outputs: unknown, action: Action, machine: DescribedMachine): Promise<void> {
    if (action === "request" || action === "reboot") {
        await outputOf(machine, { command: commands[action], input: "", limitSeconds: 60 });
        return;
    }
    if (machine.role === "etcd") {
        return;
    }
    const { machines, endpoint } = describedBy(outputs);
    const admin = machines.find(isInFront);
    if (admin === undefined) {
        throw new Error("the stack's outputs name no admin machine; run npm start, which completes the cluster");
    }
    const kubeconfig = kubeconfigOf(outputs).replace(/^( *server: ).*/m, `$1https://${endpoint}`);
    const input = cordon.render({ NODE: machine.name, DO: action, REASON: reason, KUBECONFIG_TEXT: kubeconfig });
    await outputOf(admin, { command: "bash -s", input, limitSeconds: 1500 });
}
