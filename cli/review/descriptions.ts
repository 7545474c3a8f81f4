import { documentType, sharedDocuments } from "../../base/sharedDocuments";
import { patchesDirectory } from "../../components/node/documents";
import { joinConfiguration } from "../../components/node/kubeadmConfig";
import { poolOfName } from "../../config/pools";
import type { ExtraArgs, Labels } from "../../config/values/readers";
import { type ClusterSteps, nodeType, stayingNodes } from "./nodes";
import { machineOf, nameOf, type Step, typeOf } from "./preview";
import { kindOf } from "./updateOrder";

type Inputs = Readonly<Record<string, unknown>>;

/**
 * The configuration of a machine or addon (such as a KubeletConfiguration or a manifest) before and after the update.
 * Unchanged entries may be omitted.
 */
export interface Description {
    readonly name: string;
    readonly before: Inputs;
    readonly after: Inputs;
}

interface WorkerSettings {
    readonly labels?: Labels;
    readonly taints?: readonly string[];
    readonly kubeletExtraArgs?: ExtraArgs;
}

/** A worker pool's labels, taints and kubelet flags. `nodes` holds the per-worker overrides. */
interface PoolInputs extends WorkerSettings {
    readonly nodes?: Readonly<Record<string, WorkerSettings>>;
}

/** Returns the old and new configuration of each existing machine and addon, read from the inputs in the preview. */
export function descriptions(cluster: ClusterSteps): Description[] {
    const components = cluster.steps.filter(({ urn }) => typeOf(urn).startsWith("kubeadm:index:"));
    const ofType = (type: string) =>
        new Map(components.filter(({ urn }) => typeOf(urn) === type).map((step) => [nameOf(step.urn), step]));
    const [nodes, documents] = [ofType(nodeType), ofType(documentType)];
    return [
        ...components
            .filter(({ op, urn }) => op === "update" && ![nodeType, documentType].includes(typeOf(urn)))
            .filter(({ urn }) => typeOf(urn) !== "kubeadm:index:StateRecord")
            .map((step) => ({ name: machineOf(step.urn), ...inputsOf(step) })),
        ...stayingNodes(cluster).map((name) => describeNode(name, nodes, documents)),
    ];
}

/** Returns a node's configuration before and after the update, read from the inputs of Pulumi components. */
function describeNode(
    name: string,
    nodes: ReadonlyMap<string, Step>,
    documents: ReadonlyMap<string, Step>,
): Description {
    const isWorker = kindOf(name) === "worker";
    const own = inputsOf(nodes.get(name));
    const base = isWorker ? fromPool(name, nodes.get(`${poolOfName(name)}-pool`), own.before) : own;
    const [before, after] = [{ ...base.before }, { ...base.after }];
    // Add the configuration that nodes share, such as the KubeletConfiguration. Each has its own Pulumi component.
    for (const { key, name: component } of sharedDocuments.filter((each) => each.appliesToWorkers || !isWorker)) {
        const shared = inputsOf(documents.get(component));
        // Fall back to the node's own inputs, where older pulumi-kubeadm versions stored the shared configuration.
        const [from, to] = [shared.before[key] ?? own.before[key], shared.after[key]];
        [before[key], after[key]] = from === undefined || to === undefined ? [] : [from, to];
    }
    return { name, before, after };
}

function fromPool(name: string, pool: Step | undefined, formerInputs: Inputs): Omit<Description, "name"> {
    const { before, after } = inputsOf(pool);
    if (pool?.op === "update") {
        return { before: workerInputs(name, before), after: workerInputs(name, after) };
    }
    // Older pulumi-kubeadm versions stored a JoinConfiguration per worker, which cannot be compared with the pool's
    // settings. Use that old value as both `before` and `after`, so that the review shows no false diff.
    const { nodeConfiguration } = formerInputs;
    return pool?.op === "create" && nodeConfiguration !== undefined
        ? { before: formerInputs, after: { ...workerInputs(name, after), nodeConfiguration } }
        : { before: {}, after: {} };
}

/** Merges a worker's overrides into its pool's settings, and renders the resulting kubeadm JoinConfiguration. */
function workerInputs(name: string, { nodes, kubeletExtraArgs, ...pool }: PoolInputs): Inputs {
    const own = nodes?.[name] ?? {};
    const taints = [...(pool.taints ?? []), ...(own.taints ?? [])];
    const labels = Object.entries({ ...pool.labels, ...own.labels }).sort(([one], [other]) => (one < other ? -1 : 1));
    const nodeConfiguration = joinConfiguration({
        role: "worker",
        name,
        address: "(node address)",
        taints,
        patchesDirectory,
        kubeletArgs: { ...kubeletExtraArgs, ...own.kubeletExtraArgs },
    });
    return { ...pool, labels: Object.fromEntries(labels), taints, nodeConfiguration };
}

function inputsOf(step: Step | undefined): Omit<Description, "name"> {
    return { before: step?.oldState?.inputs ?? {}, after: step?.newState?.inputs ?? {} };
}
