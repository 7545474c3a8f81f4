import { stepOfResource } from "../../../components/node/stepList";
import { nameOf, type Plan, type Preview, type Step, typeOf } from "../../review/preview";

/**
 * Lists the resources with unapplied changes. `npm run repair` must not apply such changes as a side effect. The
 * preview must have run with `intentOnlyEnvironment`.
 */
export function pendingChanges({ steps, plan }: Preview): string[] {
    const changes = steps.filter((step) => !["same", "read", "refresh"].includes(step.op) && !isMereRerun(step, plan));
    return [...new Set(changes.map(({ urn }) => nameOf(urn)))];
}

/** Whether an operation only reruns one of the cluster's steps with its deployed values, as after an interrupted repair. */
function isMereRerun({ op, urn }: Step, plan: Plan | undefined): boolean {
    const isCommandOfCluster = typeOf(urn).startsWith("command:") && /kubeadm:(index|platforms):/.test(urn);
    const step = isCommandOfCluster ? stepOfResource(urn) : undefined;
    if (op === "update") {
        // A reversible step follows every rerun of prepare.sh.
        return step !== undefined && "isReversible" in step;
    }
    const hasSameIntent = changedInputs(urn, plan).every((input) => input === "triggers");
    return op.includes("replace") && step?.isRepairable === true && hasSameIntent;
}

function changedInputs(urn: string, plan: Plan | undefined): string[] {
    const diff = plan?.resourcePlans?.[urn]?.goal?.inputDiff ?? {};
    const { adds, updates, deletes = [] } = diff as { adds?: object; updates?: object; deletes?: string[] };
    return [...Object.keys({ ...adds, ...updates }), ...deletes];
}
