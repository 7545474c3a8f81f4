import { componentType } from "../../components/kubeadmCluster/findInState";
import { byNumber } from "./names";
import type { ClusterSteps } from "./nodes";
import { type Diagnostic, nameOf, parentOf, type Preview, type Step, typeOf, typesOf } from "./preview";

/** The part of a preview that belongs to one cluster. */
export interface ClusterPreview {
    /** The name of the KubeadmCluster component; undefined if the cluster is configured in the stack file. */
    readonly name: string | undefined;
    /** The cluster's `clusterName` setting; undefined if the preview does not include it. */
    readonly clusterName: string | undefined;
    readonly steps: readonly Step[];
    /** The URNs of the resources that the program declares, including the unchanged ones. */
    readonly declared: readonly string[];
    readonly diagnostics: readonly Diagnostic[];
}

/** A preview, split by cluster. */
export interface SplitPreview {
    /** The KubeadmCluster components, sorted by name. */
    readonly components: readonly ClusterPreview[];
    /** The cluster configured in Pulumi.STACK.yaml. Has no `steps` if the stack uses KubeadmCluster components. */
    readonly program: ClusterPreview;
    /** Planned operations on resources that the user declared alongside the KubeadmCluster components. */
    readonly otherSteps: readonly Step[];
    /** Returns the name of the KubeadmCluster that a resource belongs to. */
    readonly componentOf: (urn: string | undefined) => string | undefined;
}

/** Groups a preview's planned operations and log messages by the cluster that they belong to. */
export function splitByCluster({ steps, diagnostics, plan }: Preview): SplitPreview {
    // The preview omits unchanged resources, so also read each resource's parent from the output of --save-plan.
    const parents = new Map([
        ...steps.map((step) => [step.urn, parentOf(step)] as const),
        ...Object.entries(plan?.resourcePlans ?? {}).flatMap(([urn, { goal }]) =>
            goal === undefined ? [] : [[urn, goal.parent ?? ""] as const],
        ),
    ]);
    const urns = [...parents.keys(), ...parents.values(), ...diagnostics.flatMap(({ urn }) => urn ?? [])];
    const names = [...new Set(urns.filter((urn) => typeOf(urn) === componentType).map(nameOf))].sort(byNumber);
    const componentOf = (urn = "") => findComponent(urn, parents, names);
    const isOther = ({ urn }: Step): boolean => names.length > 0 && !isClusterResource(urn);
    const clusterUrns = urns.filter((urn) => typeOf(urn) === "kubeadm:index:Cluster");
    const declared = Object.entries(plan?.resourcePlans ?? {}).flatMap(([urn, { goal }]) =>
        goal === undefined ? [] : [urn],
    );
    const partOf = (name: string | undefined): ClusterPreview => ({
        name,
        clusterName: clusterUrns.filter((urn) => componentOf(urn) === name).map(nameOf)[0],
        steps: steps.filter((step) => !isOther(step) && componentOf(step.urn) === name),
        declared: declared.filter((urn) => componentOf(urn) === name),
        diagnostics: diagnostics.filter(({ urn }) => componentOf(urn) === name),
    });
    return {
        components: names.map(partOf),
        program: partOf(undefined),
        otherSteps: steps.filter(isOther),
        componentOf,
    };
}

/** Strips the KubeadmCluster's name from its resource names: `prod-worker-1` becomes `worker-1`. */
export function withoutPrefix({ name: component, steps, declared }: ClusterPreview): ClusterSteps {
    if (component === undefined) {
        return { steps, declared };
    }
    const strip = (urn: string): string => {
        const name = nameOf(urn);
        const hasPrefix = name.startsWith(`${component}-`);
        return hasPrefix ? urn.slice(0, -name.length) + name.slice(component.length + 1) : urn;
    };
    const inState = (state: Step["newState"]) =>
        state?.parent === undefined ? state : { ...state, parent: strip(state.parent) };
    const stripped = steps.map(({ op, urn, oldState, newState }) => ({
        op,
        urn: strip(urn),
        oldState: inState(oldState),
        newState: inState(newState),
    }));
    return { steps: stripped, declared: declared.map(strip) };
}

/**
 * The name of the KubeadmCluster that contains a resource. It is found by following the parent links, because a URN
 * includes the types of a resource's ancestors but not their names.
 */
function findComponent(
    urn: string,
    parents: ReadonlyMap<string, string>,
    names: readonly string[],
): string | undefined {
    if (!typesOf(urn).includes(componentType)) {
        return undefined;
    }
    for (let each: string | undefined = urn; each !== undefined; each = parents.get(each)) {
        if (typeOf(each) === componentType) {
            return nameOf(each);
        }
    }
    // No KubeadmCluster was found among the parents, for example because an alias changed a URN. Fall back to the
    // longest name prefix: `prod-eu-worker-1` belongs to the cluster `prod-eu`, not to `prod`.
    const matching = names.filter((name) => nameOf(urn).startsWith(`${name}-`));
    return matching.sort((one, other) => other.length - one.length)[0];
}

/**
 * Whether this package created a resource. Checking the parent is not enough, because users may nest their own
 * resources under a KubeadmCluster.
 */
function isClusterResource(urn: string): boolean {
    const types = typesOf(urn);
    const isClusterData =
        types.at(-2) === componentType && typeOf(urn) === "random:index/randomId:RandomId" && urn.endsWith("-data");
    return typeOf(urn) === componentType || isClusterData || types.some((type) => type.startsWith("kubeadm:"));
}
