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
 * Finds machines that Pulumi will delete, but whose removal is not among the changes that the Pulumi program logged
 * (`announced`). This happens when a failed removal is retried: the program no longer finds the node in the stack
 * outputs, but the Pulumi state still holds some of the node's resources.
 */
export function unannouncedRemovals(cluster: ClusterSteps, announced: readonly Effect[]): Effect[] {
    const deleted = cluster.steps.filter(({ op }) => op === "delete").map(({ urn }) => urn);
    const declared = declaredNodes(cluster);
    const components = [
        ...deleted.filter((urn) => machineTypes.test(typeOf(urn))).map(machineOf),
        ...deleted.filter((urn) => platformMachineTypes.test(typeOf(urn))).map(platformMachineOf),
    ];
    const names = new Set([
        // A deleted component does not mean a removed node if the node is still configured. Upgrading from an older
        // pulumi-kubeadm deletes each worker's own component, but keeps the worker.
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

/** Whether a resource name is a machine's name, such as `worker-1`. False for `worker-pool` or `worker-1-join`. */
function isMachineName(name: string): boolean {
    return kindOf(name) === "support" || /-\d+$/.test(name);
}
