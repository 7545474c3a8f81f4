import type { ClusterConfig } from "../../config/clusterConfig";
import { type Effect, effectOn } from "../../config/effects";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { keyVersionOf } from "./encryption";
import { machineChanges, replacedNodes } from "./replacements";

/** Returns what to save in the stack outputs about adopting (taking over) an existing cluster; see ADR 36. */
export function adoptionFacts(
    wanted: ClusterConfig["adoption"],
    before: ClusterFacts | undefined,
    machines: ClusterFacts["machines"] = {},
): Pick<ClusterFacts, "adoption" | "adopted" | "conversions"> {
    // Keep the saved value ("observe" or "manage") if the user has removed the config key `adoption`.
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

/** Validates the config key `adoption`. */
export function adoptionProblems(
    wanted: ClusterConfig["adoption"],
    before: ClusterFacts | undefined,
    after: ClusterFacts,
    { hasClaims, isInitialized }: Readonly<Record<"hasClaims" | "isInitialized", boolean>>,
): string[] {
    // A claim marks a machine as owned by this stack. Even an interrupted update can leave claims.
    const isManaged = hasClaims || (before !== undefined && before.adoption !== "observe");
    if (before?.adoption === undefined && wanted !== undefined && isManaged) {
        return ["adoption: this stack created the cluster, so there is nothing to adopt; remove this config key"];
    }
    // Going back to "observe" would delete the machines' Pulumi resources, and deleting those wipes the machines.
    if (wanted === "observe" && isManaged) {
        return [
            'adoption: cannot go back to "observe", because this stack already manages the machines; set adoption to "manage", or run `npm stop -- --keep-cluster` to remove the stack and leave the cluster running',
        ];
    }
    if (before === undefined) {
        return wanted === "manage"
            ? ['adoption: "manage" needs an earlier update with "observe"; run that first, or select the right stack']
            : [];
    }
    if (before.adoption !== "observe") {
        return [];
    }
    if (wanted === undefined) {
        return [
            'adoption: this config key is missing, but the adoption is unfinished; set it to "observe" to leave ' +
                'the nodes unchanged, or to "manage" to finish the adoption',
        ];
    }
    const changes = [
        // Machines and keys must not change until adoption has completed. The exception: a machine may be replaced
        // after the takeover has started, because a broken machine would otherwise block it forever.
        ...machineChanges(before, after, isInitialized ? replacedNodes(before, after) : []),
        ...(keyVersionOf(before) === keyVersionOf(after) ? [] : ["a new encryptionKeyVersion"]),
        ...(after.rotation === undefined ? [] : ["a rotation"]),
    ];
    return changes.map(
        (change) =>
            `adoption: ${change} must wait until an update with "adoption: manage" has completed; if the cluster already has this change, run \`npm stop -- --keep-cluster\` and adopt the cluster again`,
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
        text:
            "this stack now owns the machine, and will wipe its Kubernetes installation " +
            "when the node is removed or the stack is destroyed",
        irreversible: true,
    };
    return [
        ...converted,
        ...effectOn(own, "Kubernetes components restart only if their settings change", "adoption"),
        ...effectOn(knownNodes(before), claimed, "adoption"),
    ];
}
