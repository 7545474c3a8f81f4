export interface Resource {
    readonly urn: string;
    readonly type: string;
    readonly id?: string;
    readonly protect?: boolean;
    readonly outputs?: { readonly facts?: { readonly clusterName?: string; readonly kubernetesVersion?: string } };
}

/** The parts of a stack's Pulumi state that the CLI reads. None of these fields is encrypted. */
export interface State {
    readonly resources: readonly Resource[];
    readonly secretsProvider: string;
}

interface Deployment {
    readonly resources?: readonly Resource[];
    readonly secrets_providers?: { readonly type: string };
}

/** Parses `pulumi stack export` or a checkpoint file of a backend. An empty text is an empty state. */
export function parseState(text: string): State {
    let parsed: { deployment?: Deployment; checkpoint?: { latest?: Deployment } };
    try {
        parsed = JSON.parse(text.trim() || "{}") as typeof parsed;
    } catch {
        // JSON.parse's error is not shown, because it would quote part of the state.
        throw new Error("the stack's Pulumi state is not valid JSON; restore it from a backup (docs/tasks/state.md)");
    }
    const deployment = parsed.deployment ?? parsed.checkpoint?.latest;
    return { resources: deployment?.resources ?? [], secretsProvider: deployment?.secrets_providers?.type ?? "" };
}

/** Whether the resources of `current` are a strict subset of those of `saved`, as after an interrupted destroy. */
export function isRemainderOf(saved: State, current: State): boolean {
    const identity = ({ urn, id = "" }: Resource): string => `${urn} ${id}`;
    const known = new Set(saved.resources.map(identity));
    return (
        current.resources.length < saved.resources.length &&
        current.resources.every((each) => known.has(identity(each)))
    );
}
