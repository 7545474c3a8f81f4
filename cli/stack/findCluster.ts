import { createHash } from "node:crypto";
import { hiddenOutputsType } from "../../base/hiddenOutputsType";
import type { Cluster, ClusterOutputs, ExportedResource } from "./cluster";
import { parseCluster } from "./parseCluster";
import { pulumiOutput } from "./pulumi";
import type { Stack } from "./stack";

/** A cluster in a stack's state, before its outputs are validated. */
export interface Candidate {
    readonly component: string | undefined;
    readonly outputs: ClusterOutputs;
}

export interface CandidateResources extends Candidate {
    readonly resources: ExportedResource[];
}

const stackType = "pulumi:pulumi:Stack";
const componentType = "pulumi-kubeadm:index:KubeadmCluster";
/** The key with which Pulumi marks secrets and other special values in its state. */
const signature = "4dabf18193072939515e22adb298388d";

/** Reads the stack's cluster, or the one that `--cluster` names. Call `connect` first. */
export async function findCluster(stack: Stack): Promise<Cluster> {
    const candidates = stack.isProgram
        ? [{ component: undefined, outputs: await programOutputs(stack) }]
        : clustersInExport(await pulumiOutput(stack, ["stack", "export", "--show-secrets"]));
    const { outputs, component } = chooseCluster(candidates, stack);
    return parseCluster(outputs, component);
}

/**
 * Reads the stack outputs. If the config has `adminOutputs: false`, the outputs omit the admin credentials, so this
 * function reads the credentials from the Pulumi state.
 */
async function programOutputs(stack: Stack): Promise<ClusterOutputs> {
    const outputs = parseJson(
        await pulumiOutput(stack, ["stack", "output", "--json", "--show-secrets"]),
    ) as ClusterOutputs;
    if (!outputs.facts || outputs.access || outputs.kubeconfig !== undefined) {
        return outputs;
    }
    const all = await readResources(stack);
    return all.find(({ type }) => type === stackType)?.outputs ?? outputs;
}

/**
 * Finds the clusters in `pulumi stack export --show-secrets`. Unlike the stack outputs, the export includes every
 * component's outputs.
 */
export function clustersInExport(text: string): Candidate[] {
    return clustersIn(resourcesInExport(text));
}

/** Like `findCluster`, but reads the whole state and also returns the cluster's resources. */
export async function findClusterResources(stack: Stack): Promise<{ cluster: Cluster; resources: ExportedResource[] }> {
    const { outputs, component, resources } = findCandidate(stack, await readResources(stack));
    return { cluster: parseCluster(outputs, component), resources };
}

/** Picks the cluster and its resources from those of the stack. The cluster may be incomplete. */
export function findCandidate(stack: Stack, exported: readonly ExportedResource[]): CandidateResources {
    const all = exported.map((resource) => ({ outputs: {}, ...resource }));
    const ofStack = { component: undefined, outputs: all.find(({ type }) => type === stackType)?.outputs ?? {} };
    const { outputs, component } = chooseCluster(stack.isProgram ? [ofStack] : clustersIn(all), stack);
    // Collect the resource that holds the cluster's outputs (a KubeadmCluster or the root stack) and its descendants.
    // One pass is enough, because the Pulumi state lists each resource after its parent.
    const urns = new Set<string>();
    for (const { urn, parent = "", outputs: own } of all) {
        if (own === outputs || urns.has(parent)) {
            urns.add(urn);
        }
    }
    return { outputs, component, resources: all.filter(({ urn }) => urns.has(urn)) };
}

/** Reads all resources of the stack, with their secrets. */
export async function readResources(stack: Stack): Promise<ExportedResource[]> {
    return resourcesInExport(await pulumiOutput(stack, ["stack", "export", "--show-secrets"]));
}

/** Parses the resources from `pulumi stack export`, except those pending deletion. */
function resourcesInExport(text: string): ExportedResource[] {
    const { deployment } = parseJson(text) as { deployment?: { resources?: readonly ExportedResource[] } | null };
    const resources = (deployment?.resources ?? []).filter((resource) => resource.delete !== true);
    // The config setting `adminOutputs: false` moves the admin credentials from the stack outputs to a separate
    // component. Copy them back, because callers look for them in the stack outputs.
    const hidden = resources.find(({ type }) => type === hiddenOutputsType)?.outputs;
    return resources.map((each) =>
        hidden !== undefined && each.type === stackType ? { ...each, outputs: { ...hidden, ...each.outputs } } : each,
    );
}

function clustersIn(resources: readonly ExportedResource[]): Candidate[] {
    const components = resources.filter(({ type }) => type === componentType);
    if (components.length === 0) {
        // A cluster that is configured in Pulumi.STACK.yaml has no KubeadmCluster component, so read the stack outputs.
        const outputs = resources.find(({ type }) => type === stackType)?.outputs;
        return outputs?.facts && outputs.sshCommands ? [{ component: undefined, outputs }] : [];
    }
    const nameOf = (urn: string): string => urn.split("::").slice(3).join("::");
    return components.map(({ urn, outputs = {} }) => {
        // Components with different parents may have the same name. Append a hash of the URN to tell them apart.
        const isUnique = components.filter((other) => nameOf(other.urn) === nameOf(urn)).length === 1;
        const suffix = isUnique ? "" : `-${createHash("sha256").update(urn).digest("hex").slice(0, 6)}`;
        return { component: `${nameOf(urn)}${suffix}`, outputs };
    });
}

/**
 * Picks the cluster that `--cluster` names, by component name or else by `clusterName`. Without that flag, the stack
 * must have exactly one cluster.
 */
export function chooseCluster(
    candidates: readonly Candidate[],
    { qualifiedName, cluster: wanted }: Pick<Stack, "qualifiedName" | "cluster">,
): Candidate {
    if (candidates.length === 0) {
        throw new Error(
            `stack ${qualifiedName} has no KubeadmCluster; run pulumi up, or name another stack with --stack`,
        );
    }
    const byComponent = candidates.filter(({ component }) => wanted === undefined || component === wanted);
    const matches =
        byComponent.length > 0
            ? byComponent
            : candidates.filter(({ outputs }) => outputs.facts?.clusterName === wanted);
    const [match, ...others] = matches;
    if (match === undefined) {
        throw new Error(`stack ${qualifiedName} has no cluster ${wanted ?? ""}; its clusters: ${namesOf(candidates)}`);
    }
    if (others.length > 0) {
        const named = wanted === undefined ? "" : ` with clusterName ${wanted}`;
        throw new Error(
            `stack ${qualifiedName} has ${matches.length} clusters${named}; choose one with --cluster: ${namesOf(matches)}`,
        );
    }
    return match;
}

function namesOf(candidates: readonly Candidate[]): string {
    return candidates
        .map(({ component, outputs }) => component ?? outputs.facts?.clusterName ?? "an incomplete cluster")
        .sort()
        .join(", ");
}

/** Parses Pulumi's JSON output, and replaces each secret's wrapper object with the plaintext value inside it. */
export function parseJson(text: string): unknown {
    try {
        return JSON.parse(text, (_key, value: unknown) => (isSecret(value) ? parseJson(value.plaintext) : value));
    } catch {
        // JSON.parse's error is not shown, because it quotes the input, which contains secrets.
        throw new Error(
            "pulumi printed something other than JSON when reading the stack; to investigate, run npm run pulumi -- stack",
        );
    }
}

function isSecret(value: unknown): value is { readonly plaintext: string } {
    return typeof value === "object" && value !== null && signature in value && "plaintext" in value;
}
