import { documentType, sharedDocuments } from "../../base/sharedDocuments";
import { patchesDirectory } from "../../components/node/documents";
import { joinConfiguration } from "../../components/node/kubeadmConfig";
import { poolOfName } from "../../config/pools";
import type { ExtraArgs, Labels } from "../../config/values/readers";
import { type ClusterSteps, nodeType, stayingNodes } from "./nodes";
import { machineOf, nameOf, type Step, typeOf } from "./preview";
import { kindOf } from "./updateOrder";

type Inputs = Readonly<Record<string, unknown>>;

/** The configuration documents of a machine or addon, before and after the update. Unchanged ones may be omitted. */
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

/** The inputs of a pool's component that individual workers can override, and those overrides. */
interface PoolInputs extends WorkerSettings {
    readonly nodes?: Readonly<Record<string, WorkerSettings>>;
}

/** Collects the documents of each existing machine and addon from the inputs of the changed components. */
export function descriptions(cluster: ClusterSteps): Description[] {
    const components = cluster.steps.filter(({ urn }) => typeOf(urn).startsWith("kubeadm:index:"));
    const ofType = (type: string) =>
        new Map(components.filter(({ urn }) => typeOf(urn) === type).map((step) => [nameOf(step.urn), step]));
    const [nodes, documents] = [ofType(nodeType), ofType(documentType)];
    return [
        ...components
            .filter(({ op, urn }) => op === "update" && ![nodeType, documentType].includes(typeOf(urn)))
            .map((step) => ({ name: machineOf(step.urn), ...inputsOf(step) })),
        ...stayingNodes(cluster).map((name) => describeNode(name, nodes, documents)),
    ];
}

/**
 * A node's configuration documents before and after the update. Older releases (state formats 1 and 2) stored them all
 * in the node's component, so a newly created pool or shared document is compared with that component's old inputs.
 */
function describeNode(
    name: string,
    nodes: ReadonlyMap<string, Step>,
    documents: ReadonlyMap<string, Step>,
): Description {
    const isWorker = kindOf(name) === "worker";
    const own = inputsOf(nodes.get(name));
    const base = isWorker ? fromPool(name, nodes.get(`${poolOfName(name)}-pool`), own.before) : own;
    const [before, after] = [{ ...base.before }, { ...base.after }];
    for (const { key, name: component } of sharedDocuments.filter((each) => each.appliesToWorkers || !isWorker)) {
        const shared = inputsOf(documents.get(component));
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
    // The former JoinConfiguration has the machine's address and flags, so it cannot be compared with the pool's.
    const { nodeConfiguration } = formerInputs;
    return pool?.op === "create" && nodeConfiguration !== undefined
        ? { before: formerInputs, after: { ...workerInputs(name, after), nodeConfiguration } }
        : { before: {}, after: {} };
}

/** Merges a worker's own settings over its pool's, and shows its taints and flags as kubeadm gets them. */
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
