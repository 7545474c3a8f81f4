import type { DescribedMachine } from "../stack/described";

/**
 * The fixes that repair-machine.sh runs on a machine:
 * - "start" starts a systemd unit.
 * - "forget" marks a binary as not installed. A later fix then reinstalls the binary.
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
    /** Takes back ownership (managedFields) of an object's manually edited fields, so that reapplying resets them. */
    | { readonly kind: "object"; readonly path: string }
    /** A fix that reruns a setup script, such as `worker-1-prepare`. */
    | { readonly kind: "step"; readonly name: string };

/** Marks a problem as repairable. The advice shown to the user is "npm run repair" or "npm run repair; <more>". */
export function repairedBy(fixes: readonly Fix[], more?: string): { repair: string; fixes: readonly Fix[] } {
    return { repair: ["npm run repair", ...(more === undefined ? [] : [more])].join("; "), fixes };
}

/** Returns the fix that reruns the setup script `step` on a machine. */
export function rerun(
    { name, machineName = name, role }: DescribedMachine,
    step: "prepare" | "settle" | "membership" | "address",
): Fix {
    // On a worker, rerunning "prepare" reruns all setup scripts. On a load balancer, "settle" is named "haproxy".
    const own = role === "worker" ? "prepare" : role === "load-balancer" && step === "settle" ? "haproxy" : step;
    return { kind: "step", name: `${machineName}-${own}` };
}

/** Returns two actions that together reinstall a binary: mark it as not installed, then rerun the setup script. */
export function reinstall(machine: DescribedMachine, target: string): Fix[] {
    return [{ kind: "machine", machine: machine.name, action: "forget", target }, rerun(machine, "settle")];
}
