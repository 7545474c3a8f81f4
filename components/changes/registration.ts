import { isDeepStrictEqual } from "node:util";
import { type Effect, effectOn, restarts } from "../../config/effects";
import { cloudProviderOf } from "../../config/kubeletFlags";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { replacedNodes } from "./replacements";
import { isRestored } from "./restores";

/** Flags that the kubelet applies only when it creates its Node object. */
const registrationFlags = ["node-labels", "provider-id"];

/** Lists the effects of changing kubelet flags (mainly restarts) for the preview. Skips nodes being replaced. */
export function kubeletFlagEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const key = "kubeletExtraArgs";
    const nodes = keptNodes(before, after).filter((name) => changesKubeletFlags(before, after, name));
    const controlPlanes = nodes.filter((name) => after.controlPlaneNodes.includes(name));
    const workers = nodes.filter((name) => !controlPlanes.includes(name));
    const changing = (flag: string): string[] =>
        nodes.filter(
            (name) => !isDeepStrictEqual(before.kubeletFlags?.[name]?.[flag], after.kubeletFlags?.[name]?.[flag]),
        );
    return [
        ...effectOn(controlPlanes, `${restarts.kubelet.controlPlane}, one node at a time`, key),
        ...effectOn(workers, restarts.kubelet.worker, key),
        ...registrationFlags.flatMap((flag) =>
            effectOn(changing(flag), `changing ${flag} has no effect until you replace the machine`, key),
        ),
    ];
}

/** Whether the kubelet flags of a node or an autoscaling pool change. */
export function changesKubeletFlags(before: ClusterFacts, after: ClusterFacts, name: string): boolean {
    return !isDeepStrictEqual(before.kubeletFlags?.[name], after.kubeletFlags?.[name]);
}

/** Returns an error message if the kubelet flag `--cloud-provider` would change on a running node. */
export function cloudProviderRules(before: ClusterFacts, after: ClusterFacts): string[] {
    const of = ({ kubeletFlags }: ClusterFacts, name: string): string => cloudProviderOf(kubeletFlags?.[name]);
    const nodes = keptNodes(before, after).filter((name) => of(before, name) !== of(after, name));
    const [first] = nodes;
    return first === undefined
        ? []
        : [
              `cloudProvider: ${of(before, first)} cannot become ${of(after, first)} on ${nodes.join(", ")}, ` +
                  "because a cloud controller manager initializes a node only when the node first registers; " +
                  'revert cloudProvider or the kubelet flag cloud-provider, or add these nodes to the "replace" list',
          ];
}

/** Refuses to rename a running node, or to reuse the name of a node that is still in the cluster. */
export function renamingRules(before: ClusterFacts, after: ClusterFacts): string[] {
    const nameIn = ({ customNames }: ClusterFacts, machine: string): string => customNames?.[machine] ?? machine;
    const kept = keptNodes(before, after);
    const owners = new Map(knownNodes(before).map((machine) => [nameIn(before, machine), machine]));
    return knownNodes(after).flatMap((machine) => {
        const [old, name] = [nameIn(before, machine), nameIn(after, machine)];
        if (kept.includes(machine) && old !== name) {
            return [
                `nodes: ${machine}: name: ${old} cannot become ${name}, because Kubernetes cannot rename a node; ` +
                    `restore the old name, or add ${machine} to the "replace" list`,
            ];
        }
        const owner = owners.get(name) ?? machine;
        return owner === machine || isRestored(before, after)
            ? []
            : [
                  `nodes: ${machine}: the name ${name} still belongs to ${owner}; remove that node first, and reuse its name in a second update`,
              ];
    });
}

/** The existing nodes that this `pulumi up` neither removes nor replaces. */
function keptNodes(before: ClusterFacts, after: ClusterFacts): string[] {
    const [known, replaced] = [knownNodes(before), replacedNodes(before, after)];
    return isRestored(before, after)
        ? []
        : knownNodes(after).filter((name) => known.includes(name) && !replaced.includes(name));
}
