import type { ClusterConfig } from "../../config/clusterConfig";
import { type Effect, effectOn } from "../../config/effects";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { keyVersionOf } from "./encryption";
import { machineChanges, replacedNodes } from "./replacements";

/** The adoption fields of the stack output `facts` (ADR 36). They persist if the config key `adoption` is removed. */
export function adoptionFacts(
    wanted: ClusterConfig["adoption"],
    before: ClusterFacts | undefined,
    machines: ClusterFacts["machines"] = {},
): Pick<ClusterFacts, "adoption" | "adopted" | "conversions"> {
    const adoption = wanted ?? before?.adoption;
    if (adoption === undefined) {
        return {};
    }
    const adopted = before?.adopted?.filter((name) => machines[name] === before.machines?.[name]);
    return {
        adoption,
        adopted: adopted ?? Object.keys(machines),
        ...(adoption === "observe" ? { conversions: before?.conversions ?? {} } : {}),
    };
}

/**
 * Validates the config key `adoption`. `hasClaims` is true if any update, even an interrupted one, has created a Pulumi
 * resource that reserves a machine for this cluster. `adoption: observe` is then refused, because it would delete that
 * resource and thereby reset the machine.
 */
export function adoptionProblems(
    wanted: ClusterConfig["adoption"],
    before: ClusterFacts | undefined,
    after: ClusterFacts,
    { hasClaims, isInitialized }: Readonly<Record<"hasClaims" | "isInitialized", boolean>>,
): string[] {
    const isManaged = hasClaims || (before !== undefined && before.adoption !== "observe");
    if (before?.adoption === undefined && wanted !== undefined && isManaged) {
        return ["adoption: this stack created the cluster, so there is nothing to adopt; remove this config key"];
    }
    if (wanted === "observe" && isManaged) {
        return [
            "adoption: cannot go back to observe; set it to manage, or detach the cluster with npm stop -- --keep-cluster",
        ];
    }
    if (before === undefined) {
        return wanted === "manage"
            ? ["adoption: this stack has no cluster yet; select the right stack, or use adoption: observe first"]
            : [];
    }
    if (before.adoption !== "observe") {
        return [];
    }
    if (wanted === undefined) {
        return ["adoption: this config key is missing, but the adoption is unfinished; set it to observe or manage"];
    }
    const changes = [
        // Once the switch to `adoption: manage` has begun, allow replacing nodes, since a machine may fail midway.
        ...machineChanges(before, after, isInitialized ? replacedNodes(before, after) : []),
        ...(keyVersionOf(before) === keyVersionOf(after) ? [] : ["a new encryptionKeyVersion"]),
        ...(after.rotation === undefined ? [] : ["a rotation"]),
    ];
    return changes.map(
        (change) =>
            `adoption: ${change} must wait until an update with adoption: manage has completed; if the cluster itself has changed, run npm stop -- --keep-cluster and adopt it again`,
    );
}

/** The effects of changing `adoption` from `observe` to `manage`. */
export function adoptionEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    if (before.adoption !== "observe" || after.adoption !== "manage") {
        return [];
    }
    const { controlPlaneNodes, workerNodes, conversions = {} } = before;
    const api = controlPlaneNodes.length > 1 ? "pause" : "outage";
    const converted = (["drain", "restart"] as const).flatMap((conversion) => {
        const among = (nodes: readonly string[]): string[] => nodes.filter((name) => conversions[name] === conversion);
        const drains = conversion === "drain";
        const text = `${drains ? "the node is drained, then " : ""}containerd and kubelet are replaced and restarted`;
        const onControlPlane = `${text}, static pods restart, one node at a time; CoreDNS and kube-proxy are updated`;
        return [
            ...effectOn(among(controlPlaneNodes), { text: onControlPlane, drains, api }, "adoption"),
            ...effectOn(among(workerNodes), { text, drains }, "adoption"),
        ];
    });
    const own = knownNodes(before).filter((name) => !(name in conversions));
    const claimed = {
        text: "this stack now owns the machine, and resets it when the node is removed or the stack is destroyed",
        irreversible: true,
    };
    return [
        ...converted,
        ...effectOn(own, "Kubernetes components restart only if their settings change", "adoption"),
        ...effectOn(knownNodes(before), claimed, "adoption"),
    ];
}
