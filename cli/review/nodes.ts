import { nameOf, type Preview, type Step, typeOf, typesOf } from "./preview";

/**
 * The Pulumi component type of each control plane node and of each worker pool. Older pulumi-kubeadm versions also used
 * it for each worker.
 */
export const nodeType = "kubeadm:index:Node";

/** The part of a preview that describes one cluster's resources. */
export interface ClusterSteps extends Pick<Preview, "steps"> {
    /** The URNs of the resources that the program declares, including the unchanged ones. */
    readonly declared?: readonly string[];
}

/** Whether a resource is a worker pool. Pools and nodes share a Pulumi type, so the name decides. */
export function isPool(urn: string): boolean {
    return typeOf(urn) === nodeType && urn.endsWith("-pool");
}

/** Whether a resource is a Pulumi Command whose parent is a node or a worker pool. */
export function isNodeCommand(urn: string): boolean {
    return typesOf(urn).at(-2) === nodeType && typeOf(urn).startsWith("command:");
}

/** Splits a resource name like `gpu-1-join` into node and script. Undefined if the resource is not a node's script. */
export function nodeCommand(urn: string): { readonly node: string; readonly script: string } | undefined {
    const [, node, script = ""] = /^(.+-\d+)-([a-z-]+)$/.exec(nameOf(urn)) ?? [];
    return node !== undefined && script !== "rollout" && isNodeCommand(urn) ? { node, script } : undefined;
}

/**
 * Lists the nodes for which Pulumi plans the operation `op` on one of the named scripts. For example, if Pulumi will
 * create the resource `gpu-1-join`, then `nodesWith(steps, "create", ["join"])` includes `gpu-1`.
 */
export function nodesWith(steps: readonly Step[], op: string, scripts: readonly string[]): string[] {
    const commands = steps.filter((step) => step.op === op).flatMap(({ urn }) => nodeCommand(urn) ?? []);
    return [...new Set(commands.filter(({ script }) => scripts.includes(script)).map(({ node }) => node))];
}

/** The nodes that the cluster has after the update. */
export function declaredNodes({ steps, declared = [] }: ClusterSteps): string[] {
    const urns = [...declared, ...steps.filter(({ op }) => !op.startsWith("delete")).map(({ urn }) => urn)];
    const components = urns.filter((urn) => typeOf(urn) === nodeType && !isPool(urn)).map(nameOf);
    return [...new Set([...components, ...urns.flatMap((urn) => nodeCommand(urn)?.node ?? [])])];
}

/** The nodes that join the cluster for the first time. */
export function newNodes(steps: readonly Step[]): string[] {
    const components = steps.filter(({ op, urn }) => op === "create" && typeOf(urn) === nodeType && !isPool(urn));
    return [
        ...new Set([...components.map(({ urn }) => nameOf(urn)), ...nodesWith(steps, "create", ["admit", "join"])]),
    ];
}

/** The nodes that the cluster has both before and after the update. */
export function stayingNodes(cluster: ClusterSteps): string[] {
    const added = new Set(newNodes(cluster.steps));
    return declaredNodes(cluster).filter((node) => !added.has(node));
}
