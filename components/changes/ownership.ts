import { lostKeysProblem } from "../pki/fingerprints";
import { conflictOf, type StateCopy } from "./claims";
import { stateFormat } from "./clusterFacts";
import { entryForClaim } from "./confirmations";
import type { LiveCluster } from "./liveCluster";
import type { SavedState } from "./savedState";

type State = StateCopy & Pick<SavedState, "stackId" | "keys">;

const advice =
    'use the latest copy of the Pulumi state; if it is lost, see docs/tasks/protection.md, "An outdated state"';

/**
 * Reports a Pulumi state that is outdated or belongs to another cluster, by comparing it with the ConfigMap
 * `pulumi-kubeadm-state`. If that cannot be read, only an unfinished update is found.
 */
export function ownershipProblems(state: State, live: Pick<LiveCluster, "api" | "record" | "lock">): string[] {
    const { api, record = {}, lock } = live;
    if (api === "foreign") {
        return [
            "state: the running cluster has a different CA than the one in this Pulumi state; use the Pulumi state that created the cluster",
        ];
    }
    const { "stack-id": stackId = state.stackId, format = "0", serial = "0" } = record;
    if (Number(format) > stateFormat) {
        return [
            `state: a newer pulumi-kubeadm release updated the cluster with state format ${format}, but this release supports up to ${stateFormat}; ` +
                "use the newer release and the latest copy of the Pulumi state",
        ];
    }
    if (stackId !== state.stackId && Number(serial) <= state.serial) {
        return [
            `state: another Pulumi stack manages this cluster: the ConfigMap pulumi-kubeadm-state has stack-id ${stackId}, but this stack's ID is ${state.stackId}; ${advice}`,
        ];
    }
    const conflict = conflictOf(state, live.record, lock);
    if (conflict !== undefined) {
        const { what, unfinished } = conflict;
        return unfinished === undefined
            ? [`state: ${what}; ${advice}`]
            : [
                  `state: ${what}; finish that update, and go on with its state; if that state is lost, add ${entryForClaim(unfinished)} to confirmDeletion`,
              ];
    }
    const others = Object.keys(state.keys).filter((name) => name in record && record[name] !== state.keys[name]);
    return others.length === 0 ? [] : [lostKeysProblem(others)];
}
