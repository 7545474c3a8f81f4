/* Calls the program's planning code as `planUpdate` does, with a simulated state. */
import { throwAll } from "../../base/problems";
import { type ClusterFacts, facts } from "../../components/changes/clusterFacts";
import { planKeys } from "../../components/changes/keyPlan";
import { carryOverFacts } from "../../components/changes/remembered";
import { rotationRules } from "../../components/changes/rotation";
import type { SavedState } from "../../components/changes/savedState";
import { validateUpdate } from "../../components/changes/updateRules";
import type { ClusterConfig } from "../../config/clusterConfig";
import { configOf } from "../support/configOf";
import type { StackFile, State } from "./world";

const base = configOf({ controlPlaneNodes: 3, workerNodes: 1, kubernetesVersion: "1.36.4" });

export interface Change {
    readonly config: ClusterConfig;
    readonly before: ClusterFacts | undefined;
    readonly after: ClusterFacts;
    readonly rotation: State["rotation"];
}

/** Throws the program's refusal. */
export function changeOf(file: StackFile, { facts: before, rotation: saved }: State): Change {
    const config = { ...base, ...file };
    const { record: rotation } = planKeys(config, { sources: new Map(), record: saved });
    const remembered = carryOverFacts(config, before, {}, { checksum: config.restoreFrom ?? "" });
    const after = { ...facts(config, "172.30.0.5:6443", remembered), ...(rotation && { rotation: rotation.to }) };
    throwAll("this change", validateUpdate(before, after));
    throwAll("this change", rotationRules(before, after, saved));
    return { config, before, after, rotation };
}

export function savedStateOf({ revision, attempt, origin, nodes }: State): SavedState {
    const unused = { stackId: "", keys: {}, encryptionSeed: "", kubeconfig: "", admin: [], loginOf: () => [] };
    return {
        ...unused,
        ...revision,
        attempt,
        origin,
        machineOf: (name) => nodes[name]?.machine,
        hasMachine: (name) => name in nodes,
    };
}
