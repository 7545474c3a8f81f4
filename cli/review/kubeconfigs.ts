import { wholeCluster } from "../../config/effects";
import type { Happening } from "./happenings";
import { nameOf, parentOf, type Step, typeOf } from "./preview";

/** Lists the entries of the `kubeconfigs` config key that are added, changed, renewed or revoked, sorted by name. */
export function kubeconfigChanges(steps: readonly Step[]): Happening[] {
    const urns = steps
        .flatMap((step) => [step.urn, parentOf(step)])
        .filter((urn) => typeOf(urn) === "kubeadm:index:Kubeconfig");
    return [...new Set(urns)].sort().map((urn) => {
        const step = steps.find((each) => each.urn === urn);
        const isRevoked = step?.op === "delete";
        return {
            nodes: [wholeCluster],
            what: `kubeconfig ${nameOf(urn).replace(/^kubeconfig-/, "")} ${changeOf(step)}`,
            why: step === undefined ? "" : "kubeconfigs",
            noticed: isRevoked ? "all copies of this kubeconfig stop working, even if you reuse its name later" : "",
            isFinal: isRevoked,
        };
    });
}

/** Describes Pulumi's planned operation on a kubeconfig. `step` is undefined if only the certificate changes. */
function changeOf(step: Step | undefined): string {
    if (step === undefined) {
        return "gets a new certificate, so its users need a new copy";
    }
    const { rights, days } = step.newState?.inputs ?? {};
    const grant = `${String(rights)}, for ${String(days)} ${days === 1 ? "day" : "days"}`;
    return step.op === "delete" ? "is revoked" : `${step.op === "create" ? "is granted" : "changes to"} ${grant}`;
}
