import type { DescribedMachine } from "../stack/described";

/**
 * The fixes that repair-machine.sh runs on a machine:
 * - "start" starts a systemd unit.
 * - "forget" deletes the file that marks a binary as installed, so that the setup script installs it again.
 * - "register" re-registers a deleted Node.
 * - "grant-admin" recreates the ClusterRoleBinding kubeadm:cluster-admins.
 */
export type MachineAction = "start" | "forget" | "register" | "grant-admin";

/** An action that `npm run repair` can take. */
export type Fix =
    | { readonly kind: "machine"; readonly machine: string; readonly action: MachineAction; readonly target?: string }
    /** Compacts and defragments etcd, and clears its NOSPACE alarm. */
    | { readonly kind: "etcd" }
    /** Sets the configured labels and taints of a Node. */
    | { readonly kind: "node"; readonly machine: string }
    /** Deletes an addon's pod, so that its controller creates a new one. */
    | { readonly kind: "pod"; readonly namespace: string; readonly name: string }
    /** Lets the next apply undo manual edits, by transferring the edited fields to the object's usual field manager. */
    | { readonly kind: "object"; readonly path: string }
    /** Reruns a setup script. `name` is its Pulumi resource name without the cluster prefix: `worker-1-prepare`. */
    | { readonly kind: "step"; readonly name: string };

/** Marks a problem as repairable. The advice shown to the user is "npm run repair" or "npm run repair; <more>". */
export function repairedBy(fixes: readonly Fix[], more?: string): { repair: string; fixes: readonly Fix[] } {
    return { repair: ["npm run repair", ...(more === undefined ? [] : [more])].join("; "), fixes };
}

/**
 * A fix that reruns the setup script named `step` on a machine. On a worker it always reruns prepare.sh instead,
 * because that causes all of the worker's other scripts to run again too.
 */
export function rerun(
    { name, machineName = name, role }: DescribedMachine,
    step: "prepare" | "settle" | "membership" | "address",
): Fix {
    const own = role === "worker" ? "prepare" : role === "load-balancer" && step === "settle" ? "haproxy" : step;
    return { kind: "step", name: `${machineName}-${own}` };
}

/** The fixes that reinstall a binary: delete the file that marks it as installed, then rerun the setup script. */
export function reinstall(machine: DescribedMachine, target: string): Fix[] {
    return [{ kind: "machine", machine: machine.name, action: "forget", target }, rerun(machine, "settle")];
}
