import * as pulumi from "@pulumi/pulumi";
import { succeeds } from "../machine/remoteScript";
import type { JoinArgs } from "../node/node";
import { storeAdmit } from "../workers/storedScripts";
import type { PhaseArgs } from "./clusterArgs";
import type { Initialized } from "./initialize";
import { logJoinProgress } from "./joinProgress";

/** The Pulumi resources that must be complete before a node can join the cluster or be updated. */
export interface JoinOrder extends Omit<JoinArgs, "settlesAfter"> {
    /** The resources to wait for before using kubectl. The resources in `dependsOn` already depend on these. */
    readonly clusterSteps: readonly pulumi.Resource[];
    /** The pre-upgrade checks. No node is disrupted until they have passed and external etcd has been updated. */
    readonly gate: pulumi.Resource;
    readonly runningEtcd: readonly pulumi.Resource[];
}

export interface JoinedNodes {
    /** Depend on these resources to wait until all nodes are Ready. */
    readonly members: readonly pulumi.CustomResource[];
    /** Each control plane's `kubeadm join` resource and each worker pool's rollout resource. */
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
    // Returns the resources that a node waits for before it is reconfigured. `step` is a resource of the previous node,
    // so nodes are reconfigured one after another. `step` is left out if `kubeadm init` just ran with the current
    // configuration, because no node needs reconfiguring then.
    const after = (step = gate) => [gate, ...runningEtcd, isUpToDate.then((isFinal) => (isFinal ? gate : step))];
    const joined = controlPlanes.map((node, index) => {
        const ahead = controlPlanes[index - 1];
        const settlesAfter = after(knownNodes.includes(node.machine.name) ? ahead?.member : ahead?.settled);
        return node.join({ removalMarker, dependsOn: [...clusterSteps, ...dependsOn], settlesAfter });
    });
    const members = controlPlanes.flatMap(({ member }) => member ?? []);
    // Install admit.sh, the script that adds and removes Nodes, even if no workers are configured. This update may
    // still have to remove the last worker.
    const stored = storeAdmit(`${name}-worker-scripts`, context, { parent });
    const beforeWorkers = [...dependsOn, stored, context.admin.resource];
    const rollouts = pools.map((pool) =>
        pool.join({ removalMarker, dependsOn: beforeWorkers, settlesAfter: after(members.at(-1)) }),
    );
    if (!pulumi.runtime.isDryRun()) {
        const joins = [
            ...controlPlanes.map(({ machine, member }) => [machine.name, member] as const),
            ...pools.flatMap((pool) => [...pool.joins]),
        ].filter(([node]) => !knownNodes.includes(node));
        const results = new Map(joins.map(([node, step]) => [node, succeeds(step)]));
        void logJoinProgress(results, (line) => pulumi.log.info(line));
    }
    return { members: [...members, ...rollouts], changes: [...joined, ...rollouts] };
}
