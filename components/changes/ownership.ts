import { lostKeysProblem } from "../pki/fingerprints";
import { stateFormat } from "./clusterFacts";
import type { LiveCluster } from "./liveCluster";
import type { SavedState } from "./savedState";

type State = Pick<SavedState, "stackId" | "serial" | "digest" | "keys">;

const advice =
    'use the latest copy of the Pulumi state; if it is lost, see docs/tasks/protection.md, "An outdated state"';

/**
 * Reports a Pulumi state that is outdated or belongs to another cluster, by comparing it with the ConfigMap
 * `pulumi-kubeadm-state`. Reports nothing if that ConfigMap cannot be read.
 */
export function ownershipProblems(state: State, { api, record }: Pick<LiveCluster, "api" | "record">): string[] {
    if (api === "foreign") {
        return [
            "state: the running cluster has a different CA than the one in this Pulumi state; use the Pulumi state that created the cluster",
        ];
    }
    if (record === undefined) {
        return [];
    }
    const { "stack-id": stackId = "none", format = "0", serial = "0", digest } = record;
    if (Number(format) > stateFormat) {
        return [
            `state: a newer pulumi-kubeadm release updated the cluster with state format ${format}, but this release supports up to ${stateFormat}; ` +
                "use the newer release and the latest copy of the Pulumi state",
        ];
    }
    if (Number(serial) > state.serial) {
        return [
            `state: this Pulumi state is outdated: its serial (revision number) is ${state.serial}, but the cluster has recorded serial ${serial}; ${advice}`,
        ];
    }
    if (stackId !== state.stackId) {
        return [
            `state: another Pulumi stack manages this cluster: the ConfigMap pulumi-kubeadm-state has stack-id ${stackId}, but this stack's ID is ${state.stackId}; ${advice}`,
        ];
    }
    if (Number(serial) === state.serial && digest !== state.digest) {
        return [
            `state: the cluster was updated from another copy of this Pulumi state (the cluster and this copy record different configurations for revision ${serial}); ${advice}`,
        ];
    }
    const others = Object.keys(state.keys).filter((name) => name in record && record[name] !== state.keys[name]);
    return others.length === 0 ? [] : [lostKeysProblem(others)];
}
