import { platforms } from "../platforms/platforms";
import { type Effect, effectOn, type Impact } from "../../config/effects";
import type { ClusterFacts } from "./clusterFacts";
import { dataLoss, type DiskFate } from "./dataLoss";
import { movedNodes, readdressedNodes, rebuiltNodes, replacedNodes, resizedNodes } from "./replacements";
import { namesOf } from "./restores";

interface ReplacementTexts {
    readonly disks: DiskFate;
    readonly member: string;
    readonly controlPlane: string;
    readonly worker: string;
}

const inPlace: ReplacementTexts = {
    disks: "deleted",
    member: "the member leaves etcd, and rejoins on another machine",
    controlPlane: "the node leaves the cluster, and rejoins on another machine",
    worker: "the node is drained, and rejoins on another machine",
};

/** The preview texts for a replacement in which the new machine joins before the old one is removed. */
const surging: ReplacementTexts = {
    ...inPlace,
    controlPlane: "the new machine joins first, then the old node is removed",
    worker: "the new machine joins first, then the old node is drained and removed",
};

/** The preview texts for a node that is set up again on the same machine, as with `platform: hosts`. */
const reusing: ReplacementTexts = {
    disks: "reused",
    member: "the member leaves etcd, and rejoins after its machine is reset",
    controlPlane: "the node leaves the cluster, and rejoins after its machine is reset",
    worker: "the node is drained, and rejoins after its machine is reset",
};

/** The effects of replacing the machines of nodes and etcd members. */
export function replacementEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const resized = resizedNodes(before, after);
    const { surges, clears, sizeKey } = platforms[after.platform];
    const effect = surges ? surging : clears ? reusing : inPlace;
    // A machine that is not yet part of the cluster has nothing to replace.
    const requested = requestedReplacements(before, after).filter((name) => namesOf(before).includes(name));
    return [
        ...effectsByRole(after, requested, effect, "replace"),
        ...effectsByRole(after, readdressedNodes(before, after), { ...inPlace, disks: "released" }, "hosts"),
        ...effectsByRole(after, rebuiltNodes(before, after), inPlace, "hosts"),
        ...effectsByRole(after, resized, effect, sizeKey),
    ];
}

/** The nodes that are replaced only because they were added to the `replace` list. */
function requestedReplacements(before: ClusterFacts, after: ClusterFacts): string[] {
    const others = [...movedNodes(before, after), ...resizedNodes(before, after)];
    return replacedNodes(before, after).filter((name) => !others.includes(name));
}

function effectsByRole(
    { etcdNodes, controlPlaneNodes, workerNodes }: ClusterFacts,
    names: readonly string[],
    { member, controlPlane, worker, disks }: ReplacementTexts,
    key: string,
): Effect[] {
    const among = (nodes: readonly string[]): string[] => names.filter((name) => nodes.includes(name));
    const onControlPlane: Impact = { text: `${controlPlane}, one node at a time`, api: "pause", drains: true };
    return [
        ...effectOn(among(etcdNodes), { text: `${member}, one member at a time`, ...dataLoss("member", disks) }, key),
        ...effectOn(among(controlPlaneNodes), { ...onControlPlane, ...dataLoss("controlPlane", disks) }, key),
        ...effectOn(among(workerNodes), { text: worker, drains: true, ...dataLoss("worker", disks) }, key),
    ];
}

/** The preview's text for replacing a machine that is not a node, such as a load balancer or bastion. */
export const auxiliaryReplaced = "the machine is replaced";
/** The same on a platform that reuses the machine. */
export const auxiliaryReset = "the machine is reset and set up again";

/** Returns a [config key, preview text] pair for each reason to replace a load balancer, bastion or admin machine. */
export function auxiliaryReplacements(
    before: ClusterFacts,
    after: ClusterFacts,
    name: string,
): (readonly [string, string])[] {
    const { clears, sizeKey } = platforms[after.platform];
    const requested = clears ? auxiliaryReset : auxiliaryReplaced;
    return [
        ...(movedNodes(before, after).includes(name) ? [["hosts", auxiliaryReplaced] as const] : []),
        ...(requestedReplacements(before, after).includes(name) ? [["replace", requested] as const] : []),
        ...(resizedNodes(before, after).includes(name) ? [[sizeKey, auxiliaryReplaced] as const] : []),
    ];
}
