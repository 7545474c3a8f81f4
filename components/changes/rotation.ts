import { isDeepStrictEqual } from "node:util";
import { type Effect, effectOn } from "../../config/effects";
import type { Rotation } from "../../config/values/rotation";
import { neverRotated, nextPhase, positionOf, type RotationRecord } from "../pki/versions";
import type { ClusterFacts } from "./clusterFacts";
import { keyVersionOf } from "./encryption";
import { machineChanges } from "./replacements";

/** Reasons to refuse a change of the key rotation phase. `saved` is the rotation's progress in the Pulumi state. */
export function rotationRules(
    before: ClusterFacts | undefined,
    after: ClusterFacts,
    saved: RotationRecord | undefined,
): string[] {
    const current = saved?.to ?? neverRotated;
    const wanted = after.rotation ?? neverRotated;
    if (wanted.phase !== "finish" && after.autoscalingPools.length > 0) {
        return [
            `rotation: autoscaling pools (${after.autoscalingPools.join(", ")}) cannot be given new keys; ` +
                "move their pods to a pool with a fixed count, and remove the autoscaling pools until the rotation is finished",
        ];
    }
    if (before?.rotation !== undefined && saved === undefined) {
        return [
            "rotation: the Pulumi state lacks the record of earlier rotations; import a backup of the state that has it (docs/tasks/state.md)",
        ];
    }
    const keys = saved?.encryptionKeys.length ?? 0;
    if (positionOf(wanted) === positionOf(current)) {
        return newKeyRules(before?.rotation, after, keys);
    }
    if (before === undefined) {
        return ["rotation: the cluster has not been created yet; remove the rotation setting until the cluster exists"];
    }
    const isComplete = saved?.to.count === before.rotation?.count;
    const allowed = allowedPhases(saved, isComplete);
    if (!allowed.some((each) => positionOf(each) === positionOf(wanted))) {
        return [
            `rotation: cannot change to ${asConfig(wanted)} directly from ${asConfig(current)}${isComplete ? "" : ", which was not fully applied"}; ` +
                `use ${[current, ...allowed].map(asConfig).join(" or ")}`,
        ];
    }
    const others = machineChanges(before, after);
    return [
        ...(others.length === 0
            ? []
            : [`rotation: a new phase cannot be combined with ${others.join(" and ")}; split this into two updates`]),
        ...(keys === 0 ? [] : newKeyRules(current, after, keys + 1)),
    ];
}

/**
 * Requires a higher `encryptionKeyVersion` when a key rotation enters the phase `finish`. The rotation replaces the
 * seed from which encryption keys are derived, and Secrets must be re-encrypted with a key from the new seed.
 */
function newKeyRules(from: Rotation | undefined, after: ClusterFacts, newKey: number): string[] {
    return from?.phase === "sign" && after.rotation?.phase === "finish" && keyVersionOf(after) < newKey
        ? [`rotation: the finish phase must re-encrypt Secrets with a new key; set encryptionKeyVersion to ${newKey}`]
        : [];
}

/**
 * The phases of a key rotation that the user may switch to. The order is `trust`, `sign`, `finish`. Machines must never
 * be more than one phase apart, so an interrupted switch must be completed or undone before the next one. A switch from
 * `sign` to `finish` cannot be undone.
 */
function allowedPhases(saved: RotationRecord | undefined, isComplete: boolean): Rotation[] {
    const current = saved?.to ?? neverRotated;
    const { version, phase } = current;
    if (saved !== undefined && !isComplete) {
        return phase === "finish" && saved.from.phase === "sign" ? [] : [saved.from];
    }
    const previous: Rotation =
        phase === "sign" ? { version, phase: "trust" } : { version: version - 1, phase: "finish" };
    return phase === "finish" ? [nextPhase(current)] : [nextPhase(current), previous];
}

function asConfig({ version, phase }: Rotation): string {
    return version === 1 ? "no rotation" : `{version: ${version}, phase: ${phase}}`;
}

/** The effects of changing the key rotation phase. */
export function rotationEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const [from, to] = [before.rotation ?? neverRotated, after.rotation ?? neverRotated];
    if (isDeepStrictEqual(from, to)) {
        return [];
    }
    const { controlPlaneNodes, etcdNodes, workerNodes } = after;
    const isFinal = to.phase === "finish" && from.phase === "sign";
    const consequences = {
        trust: "the old keys sign certificates and tokens, and the new keys are trusted too; the built-in addons restart; all kubeconfigs change, so give users the new ones",
        sign: "the new keys sign certificates and tokens, and the old keys are still trusted; all kubeconfigs change, so give users the new ones",
        finish: isFinal
            ? "certificates and tokens signed by old keys are rejected; this stack can still restore etcd snapshots taken before the rotation"
            : "the new keys are deleted",
    };
    const api = controlPlaneNodes.length === 1 || etcdNodes.length === 1 ? "outage" : "pause";
    const restart = { text: "the static pods and the kubelet restart, one node at a time", api } as const;
    return [
        ...effectOn(etcdNodes, "etcd restarts, one member at a time", "rotation"),
        ...effectOn(controlPlaneNodes, restart, "rotation"),
        ...effectOn(workerNodes, "the kubelet restarts, pods keep running", "rotation"),
        ...effectOn(controlPlaneNodes, { text: consequences[to.phase], irreversible: isFinal }, "rotation"),
    ];
}
