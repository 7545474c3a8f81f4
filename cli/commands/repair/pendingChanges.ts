import { nameOf, type Preview, typeOf } from "../../review/preview";

/** Lists the resources with unapplied changes. `npm run repair` must not apply such changes as a side effect. */
export function pendingChanges({ steps, plan }: Preview): string[] {
    const changes = steps.filter(({ op, urn }) => {
        const {
            adds = {},
            updates = {},
            deletes = [],
        } = (plan?.resourcePlans?.[urn]?.goal?.inputDiff ?? {}) as {
            adds?: object;
            updates?: object;
            deletes?: string[];
        };
        const inputs = [...Object.keys({ ...adds, ...updates }), ...deletes];
        // A sysctl update is not a change by the user: it follows every rerun of a node's setup script.
        const isFollower = /-sysctls(-globs)?$/.test(urn) && op === "update";
        // If only `triggers` differs, the script is unchanged. An interrupted repair can cause such a difference.
        const isRerun = op.includes("replace") && rerunnable.test(urn) && inputs.every((name) => name === "triggers");
        const isStep = typeOf(urn).startsWith("command:") && /kubeadm:(index|platforms):/.test(urn);
        return !["same", "read", "refresh"].includes(op) && !(isStep && (isRerun || isFollower));
    });
    return [...new Set(changes.map(({ urn }) => nameOf(urn)))];
}

/**
 * Matches the URNs of the Command resources that a repair may rerun. A rerun replaces the Command, which runs its
 * delete script. So this pattern must never match `worker-1-admit`, for example, whose delete script removes the node.
 */
const rerunnable = /-(prepare|settle|membership|rollout|haproxy|address|declare|dns|apply|start|serve|install)$/;
