import { removalEffects } from "../../components/changes/removalEffects";
import { type Effect, effectOn } from "../../config/effects";
import { byNumber } from "./names";
import { type ClusterSteps, declaredNodes, nodesWith } from "./nodes";
import { machineOf, machineTypes, nameOf, typeOf, typesOf } from "./preview";
import { kindOf } from "./updateOrder";

const platformMachineTypes = /^kubeadm:platforms:(Local|Host|Aws)Machine$/;
/** The resource types that represent a machine: a Command (for a container or an existing host) or an EC2 instance. */
const machineResourceTypes = /^(command:|aws:ec2\/instance:)/;

/**
 * Finds machines that Pulumi will delete although the Pulumi program did not log their removal in `announced`. This
 * happens when a failed removal is retried: the machine is gone from the stack outputs, but not yet from the state.
 */
export function unannouncedRemovals(cluster: ClusterSteps, announced: readonly Effect[]): Effect[] {
    const deleted = cluster.steps.filter(({ op }) => op === "delete").map(({ urn }) => urn);
    const declared = declaredNodes(cluster);
    const components = [
        ...deleted.filter((urn) => machineTypes.test(typeOf(urn))).map(machineOf),
        ...deleted.filter((urn) => platformMachineTypes.test(typeOf(urn))).map(platformMachineOf),
    ];
    const names = new Set([
        // Skip nodes that are still configured. Older pulumi-kubeadm versions had one Pulumi component resource per
        // worker. Upgrading deletes those resources, but the workers stay in the cluster.
        ...components.filter((name) => !declared.includes(name)),
        ...nodesWith(cluster.steps, "delete", ["admit"]),
        ...deleted.filter(isMachineResource).map(platformMachineOf),
    ]);
    const left = [...names]
        .filter((name) => isMachineName(name) && !announced.some(({ nodes }) => nodes.includes(name)))
        .sort(byNumber);
    const of = (kind: ReturnType<typeof kindOf>): string[] => left.filter((name) => kindOf(name) === kind);
    const removed = { member: of("member"), controlPlane: of("controlPlane"), worker: of("worker"), instances: [] };
    const clears = deleted.some((urn) => typesOf(urn).includes("kubeadm:platforms:HostMachine"));
    return [
        ...removalEffects(removed, { clears }),
        ...effectOn(of("support"), { text: "the machine is removed", irreversible: true }),
    ];
}

function isMachineResource(urn: string): boolean {
    return platformMachineTypes.test(typesOf(urn).at(-2) ?? "") && machineResourceTypes.test(typeOf(urn));
}

function platformMachineOf(urn: string): string {
    return nameOf(urn).replace(/^machines-/, "");
}

/** Whether a resource name names a machine, such as `bastion` or `worker-1`, but not `worker-1-join`. */
function isMachineName(name: string): boolean {
    return kindOf(name) === "support" || /-\d+$/.test(name);
}
