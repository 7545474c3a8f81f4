import { nameOf, type Preview, typeOf } from "../../review/preview";

/**
 * Lists the resources that `pulumi up` would change even without a repair. Leaves out Command resources that would only
 * rerun an unchanged script, because such a rerun may be left over from an interrupted repair.
 */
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
        // Ignore updates to the Commands that set sysctls. They take another Command's ID as an input, so they are
        // updated whenever that Command reruns.
        const isFollower = /-sysctls(-globs)?$/.test(urn) && op === "update";
        const isRerun = op.includes("replace") && rerunnable.test(urn) && inputs.every((name) => name === "triggers");
        const isStep = typeOf(urn).startsWith("command:") && /kubeadm:(index|platforms):/.test(urn);
        return !["same", "read", "refresh"].includes(op) && !(isStep && (isRerun || isFollower));
    });
    return [...new Set(changes.map(({ urn }) => nameOf(urn)))];
}

/**
 * Matches the URNs of the Command resources that a repair may rerun. Pulumi reruns a Command by replacing it, which
 * also runs its delete script. The other Commands are excluded because their delete script could remove a node.
 */
const rerunnable = /-(prepare|settle|membership|rollout|haproxy|address|declare|dns|apply|start|serve|install)$/;
