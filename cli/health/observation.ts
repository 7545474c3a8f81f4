import type { Risk } from "../../components/changes/risks";
import type { LiveObject } from "./objectEdits";
import type { AddonPod } from "./addonPod";
import type { NodeObject } from "./nodeObject";
import { type Result, valueOf } from "./result";
import type { MachineReport } from "./report";

/** The nodes and addon pods that the API server lists. */
export interface ApiAnswer {
    readonly nodes: readonly NodeObject[];
    readonly addonPods: readonly AddonPod[];
}

/** The observed state of a cluster at one point in time. */
export interface Observation {
    readonly at: Date;
    readonly machines: ReadonlyMap<string, Result<MachineReport>>;
    readonly api: Result<ApiAnswer>;
    /**
     * The live Kubernetes objects that the stack manages, by API path. Absent if the API server is unreachable, or if
     * the list of managed objects was not loaded.
     */
    readonly objects?: Result<ReadonlyMap<string, LiveObject>>;
    /** Obstacles to the next update, such as a failing webhook. Absent whenever `objects` is absent. */
    readonly risks?: Result<readonly Risk[]>;
    /** True if the API server check was skipped, because this computer has no route to the API server. */
    readonly isCutOff: boolean;
    /** When the certificate in the stack's kubeconfig expires; undefined if it cannot be read. */
    readonly kubeconfigEnd: Date | undefined;
}

/** The health report collected from a machine over SSH; undefined if that failed. */
export function reportOf(seen: Observation, machine: string): MachineReport | undefined {
    const result = seen.machines.get(machine);
    return result === undefined ? undefined : valueOf(result);
}
