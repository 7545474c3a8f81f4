import * as pulumi from "@pulumi/pulumi";
import { hasRun } from "../machine/receipts";
import type { JoinArgs } from "../node/node";
import { storeAdmit } from "../workers/storedScripts";
import type { PhaseArgs } from "./clusterArgs";
import type { Initialized } from "./initialize";
import { logJoinProgress } from "./joinProgress";

/** The Pulumi resources that nodes wait for before they join the cluster or are reconfigured. */
export interface JoinOrder extends Omit<JoinArgs, "settlesAfter"> {
    /** The resources to wait for before using kubectl, such as `kubeadm init` and the load balancers. */
    readonly clusterSteps: readonly pulumi.Resource[];
    /** The resource that checks whether the cluster can be upgraded. No node is disrupted until the check passes. */
    readonly gate: pulumi.Resource;
    /** The resources that update external etcd. Nodes are reconfigured only afterwards. Empty in a new cluster. */
    readonly runningEtcd: readonly pulumi.Resource[];
}

export interface JoinedNodes {
    /** Resources that finish when all nodes are Ready. Use them in `dependsOn`. */
    readonly members: readonly pulumi.CustomResource[];
    /** The resources that join control planes and update worker pools. Replacing any of them reruns the DNS setup. */
    readonly changes: readonly pulumi.CustomResource[];
}

/**
 * Declares the resources that join all nodes to the cluster. Nodes join in parallel. Control planes are then
 * reconfigured one at a time, followed by the worker pools.
 */
export function joinAll(
    { name, parent, context, knownNodes }: PhaseArgs,
    { controlPlanes, pools, isUpToDate }: Initialized,
    { gate, runningEtcd, removalMarker, clusterSteps, dependsOn }: JoinOrder,
): JoinedNodes {
    // Reconfigure nodes one at a time, after the upgrade check and external etcd. If `kubeadm init` just ran with the
    // current configuration (`isUpToDate`), there is nothing to reconfigure, so nodes do not wait for each other.
    const after = (step = gate) => [gate, ...runningEtcd, isUpToDate.then((isFinal) => (isFinal ? gate : step))];
    const joined = controlPlanes.map((node, index) => {
        const ahead = controlPlanes[index - 1];
        const settlesAfter = after(knownNodes.includes(node.machine.name) ? ahead?.member : ahead?.settled);
        return node.join({ removalMarker, dependsOn: [...clusterSteps, ...dependsOn], settlesAfter });
    });
    const members = controlPlanes.flatMap(({ member }) => member ?? []);
    // Upload the script that adds and removes workers to the machine that runs kubectl. Do so even with no workers
    // configured, because this update may be removing the last one.
    const stored = storeAdmit(`${name}-worker-scripts`, context, { parent });
    const beforeWorkers = [...dependsOn, ...stored];
    const rollouts = pools.map((pool) =>
        pool.join({ removalMarker, dependsOn: beforeWorkers, settlesAfter: after(members.at(-1)) }),
    );
    if (!pulumi.runtime.isDryRun()) {
        const joins = [
            ...controlPlanes.map(({ machine, member }) => [machine.name, member] as const),
            ...pools.flatMap((pool) => [...pool.joins]),
        ].filter(([node]) => !knownNodes.includes(node));
        const results = new Map(joins.map(([node, step]) => [node, hasRun(step)]));
        void logJoinProgress(results, (line) => pulumi.log.info(line));
    }
    return { members: [...members, ...rollouts], changes: [...joined, ...rollouts] };
}
