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
            "rotation: keys cannot be rotated in a cluster with autoscaling pools " +
                `(${after.autoscalingPools.join(", ")}); ` +
                "move their pods to a pool with a fixed count, and remove the autoscaling pools until the rotation is finished",
        ];
    }
    if (before?.rotation !== undefined && saved === undefined) {
        return [
            "rotation: this cluster's keys have been rotated, but the Pulumi state lacks the resource that records the rotation (*-pki-rotation); restore the state from a backup that contains this resource (docs/tasks/state.md)",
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
            `rotation: cannot change from ${asConfig(current)} directly to ${asConfig(wanted)}; ` +
                (isComplete
                    ? `use ${[current, ...allowed].map(asConfig).join(" or ")}`
                    : `the last phase change did not complete; retry it with ${asConfig(current)}` +
                      allowed.map((each) => `, or roll back to ${asConfig(each)}`).join("")),
        ];
    }
    const others = machineChanges(before, after);
    return [
        ...(others.length === 0
            ? []
            : [
                  `rotation: a phase change cannot be combined with ${others.join(" and ")}; split this into two updates, and in the first keep ${asConfig(current)}`,
              ]),
        ...(keys === 0 ? [] : newKeyRules(current, after, keys + 1)),
    ];
}

/**
 * Requires a higher `encryptionKeyVersion` in the last rotation phase. That phase retires the old encryption keys, so
 * Secrets must be re-encrypted with a new key.
 */
function newKeyRules(from: Rotation | undefined, after: ClusterFacts, newKey: number): string[] {
    return from?.phase === "sign" && after.rotation?.phase === "finish" && keyVersionOf(after) < newKey
        ? [`rotation: phase "finish" must re-encrypt Secrets with a new key; set encryptionKeyVersion to ${newKey}`]
        : [];
}

/** The key rotation phases that the user may set next. The phases run in the order `trust`, `sign`, `finish`. */
function allowedPhases(saved: RotationRecord | undefined, isComplete: boolean): Rotation[] {
    const current = saved?.to ?? neverRotated;
    const { version, phase } = current;
    if (saved !== undefined && !isComplete) {
        // An interrupted update left some machines in the previous rotation phase. Advancing would put machines two
        // phases apart, so allow only a rollback. The phase `finish` cannot be rolled back to `sign`.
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
        trust: "in the trust phase, the new keys become trusted, but the old keys sign certificates and tokens; the built-in addons restart; afterwards, give all users their updated kubeconfigs",
        sign: "in the sign phase, the old keys stay trusted, but the new keys sign certificates and tokens; afterwards, give all users their updated kubeconfigs",
        finish: isFinal
            ? "after this update, certificates and tokens signed by the old keys are rejected; older etcd snapshots remain usable with this stack"
            : "the rotation is rolled back, and the new keys are deleted",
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
