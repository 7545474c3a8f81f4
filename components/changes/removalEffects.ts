import { type Effect, effectOn, type Impact, wholeCluster } from "../../config/effects";
import type { PlatformTraits } from "../../config/platformTraits";
import type { ClusterFacts } from "./clusterFacts";
import { dataLoss, type MachineKind } from "./dataLoss";

/** The names of the machines that leave the cluster, by kind. `instances` describes the removed autoscaling pools. */
export type Removed = Readonly<Record<MachineKind | "instances", readonly string[]>>;

/** Describes, for the preview, what happens to the machines that are removed. */
export function removalEffects(removed: Removed, { clears }: Pick<PlatformTraits, "clears">): Effect[] {
    const fate = clears ? "released" : "deleted";
    const node: Impact = { text: "the node is drained and leaves the cluster", drains: true };
    return [
        ...effectOn(removed.instances, { text: "AWS terminates the instances", ...dataLoss("worker", fate) }),
        ...effectOn(removed.worker, { ...node, ...dataLoss("worker", fate) }),
        ...effectOn(removed.controlPlane, { ...node, api: "pause", ...dataLoss("controlPlane", fate) }),
        ...effectOn(removed.member, { text: "the member leaves etcd", ...dataLoss("member", fate) }),
    ].map((effect) => ({ ...effect, removes: true }));
}

/** The text of the effect that turns `deletionProtection` off. */
export const unprotects = "its protection is turned off, so a destroy or an edit can delete its data unconfirmed";

/** Describes a change of `deletionProtection`. */
export function protectionEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const text = after.deletionProtection === true ? "its protection is turned on" : unprotects;
    return effectOn(
        before.deletionProtection === after.deletionProtection ? [] : [wholeCluster],
        text,
        "deletionProtection",
    );
}
