import type { ClusterConfig } from "../../config/clusterConfig";
import { type Effect, effectOn } from "../../config/effects";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { keyVersionOf } from "./encryption";
import { machineChanges, replacedNodes } from "./replacements";

/**
 * Returns the adoption status to save in the stack output `facts`. Adoption means that this stack takes over an
 * existing cluster (ADR 36). The status is kept even if the user later removes the config key `adoption`.
 */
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
 * Validates the config key `adoption`.
 *
 * `hasClaims` is true if this stack already manages some of the machines. Switching to `adoption: observe` is then
 * refused, because Pulumi would stop managing those machines and wipe them.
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
            'adoption: cannot go back to "observe"; set it to "manage", or detach the cluster with npm stop -- --keep-cluster',
        ];
    }
    if (before === undefined) {
        return wanted === "manage"
            ? ["adoption: this stack has no cluster yet; select the right stack, or use `adoption: observe` first"]
            : [];
    }
    if (before.adoption !== "observe") {
        return [];
    }
    if (wanted === undefined) {
        return ['adoption: this config key is missing; set it to "observe" or "manage" until the adoption is done'];
    }
    const changes = [
        // Refuse machine changes until adoption is complete. The exception: once `adoption: manage` has started
        // (`isInitialized`), nodes may be replaced, so that a broken machine cannot block the rest of the adoption.
        ...machineChanges(before, after, isInitialized ? replacedNodes(before, after) : []),
        ...(keyVersionOf(before) === keyVersionOf(after) ? [] : ["a new encryptionKeyVersion"]),
        ...(after.rotation === undefined ? [] : ["a rotation"]),
    ];
    return changes.map(
        (change) =>
            `adoption: ${change} must wait until an update with "adoption: manage" has completed; if the running cluster already has this change, detach the cluster with npm stop -- --keep-cluster and adopt it again`,
    );
}

/** Describes, for the preview, what happens to the nodes when `adoption` changes from `observe` to `manage`. */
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
        const onControlPlane = `${text}; static pods restart, one node at a time; CoreDNS and kube-proxy are updated`;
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
