import { admin, bastion, loadBalancer, secondLoadBalancer } from "../../base/machinesInFront";
import type { MachineKind } from "../../components/changes/dataLoss";

const supportMachines = [loadBalancer, secondLoadBalancer, admin, bastion];

/**
 * Sorts changes into the order in which `pulumi up` applies them: load balancers and bastion, etcd, control planes,
 * workers. The sort is stable.
 */
export function inUpdateOrder<Change extends { readonly nodes: readonly string[] }>(
    changes: readonly Change[],
): Change[] {
    return [...changes].sort((one, other) => rankOf(one.nodes) - rankOf(other.nodes));
}

function rankOf([node = ""]: readonly string[]): number {
    return ["support", "member", "controlPlane", "worker"].indexOf(kindOf(node));
}

/** Classifies a machine by its name. Returns "support" for machines such as load balancers and the bastion. */
export function kindOf(name: string): MachineKind | "support" {
    if (supportMachines.includes(name)) {
        return "support";
    }
    return /^etcd-\d+$/.test(name) ? "member" : /^control-plane-\d+$/.test(name) ? "controlPlane" : "worker";
}
