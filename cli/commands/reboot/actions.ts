import { Script } from "../../../components/machine/script";
import { type Described, type DescribedMachine, isInFront } from "../../stack/described";
import { outputOf } from "../../stack/ssh";
import { reason } from "./plan";
import type { Action } from "./rollingReboot";

const cordon = new Script("components/node/cordon.sh", "kubectl.sh", "drained.sh", "empty-node.sh");

const commands = {
    // Marks the machine as needing a reboot, as Debian and Ubuntu updates do. Only a reboot removes the file.
    request: "touch /run/reboot-required",
    // Delayed by a second, so that ssh can report whether the command was accepted.
    reboot: "systemd-run --quiet --on-active=1 --timer-property=AccuracySec=100ms systemctl reboot",
};

/**
 * Performs one step of a machine's reboot. To drain or uncordon the node, it runs kubectl over SSH on the machine used
 * for cluster administration, such as the HAProxy machine or the bastion, or else on a control plane.
 */
export async function act(
    { machines, endpoint }: Described,
    kubeconfig: string,
    action: Action,
    machine: DescribedMachine,
): Promise<void> {
    if (action === "request" || action === "reboot") {
        await outputOf(machine, { command: commands[action], input: "", limitSeconds: 60 });
        return;
    }
    if (machine.role === "etcd") {
        return;
    }
    const controlPlanes = machines.filter(({ role }) => role === "control-plane");
    const admin =
        machines.find(isInFront) ?? controlPlanes.find(({ name }) => name !== machine.name) ?? controlPlanes[0];
    if (admin === undefined) {
        throw new Error(
            "the stack's outputs do not list a machine that can run kubectl; run npm start to finish setting up the cluster",
        );
    }
    const fromAdmin = kubeconfig.replace(/^( *server: ).*/m, `$1https://${endpoint}`);
    const input = cordon.render({ NODE: machine.name, DO: action, REASON: reason, KUBECONFIG_TEXT: fromAdmin });
    await outputOf(admin, { command: "bash -s", input, limitSeconds: 1500 });
}
