/** The output of `pulumi preview --json`. */
export interface Preview {
    readonly steps: readonly Step[];
    readonly diagnostics: readonly Diagnostic[];
    /** Absent if the preview failed. */
    readonly plan?: Plan;
    /** Violations of the stack's policies. */
    readonly violations?: readonly Violation[];
}

/** The output of `pulumi preview --save-plan`. Unlike a preview, it contains secrets and unchanged resources. */
export interface Plan {
    readonly resourcePlans?: Readonly<Record<string, ResourcePlan>>;
}

interface ResourcePlan {
    readonly goal?: { readonly inputDiff?: unknown; readonly parent?: string };
    readonly steps?: readonly string[];
}

/** A policy that a resource violates. */
export interface Violation {
    readonly resourceUrn?: string;
    readonly policyName: string;
    /** The first line describes the policy. The rest says how the resource violates it. */
    readonly message: string;
    readonly enforcementLevel: string;
}

export interface Diagnostic {
    /** The resource that the message is about, if any. */
    readonly urn?: string;
    readonly message: string;
    readonly severity: string;
}

/** The operation that Pulumi plans for one resource. */
export interface Step {
    readonly op: string;
    readonly urn: string;
    readonly oldState?: State | undefined;
    readonly newState?: State | undefined;
}

interface State {
    /** True for a resource that a provider manages; false for a Pulumi ComponentResource. */
    readonly custom?: boolean;
    readonly inputs?: Readonly<Record<string, unknown>>;
    readonly parent?: string;
}

/** Parses the two JSON documents that Pulumi prints: first the preview, then the plan. Ignores other lines. */
export function readPreview(text: string): Preview {
    const [preview, plan] = text.match(/^\{\}$|^\{$.*?^\}$/gms) ?? [];
    if (preview === undefined) {
        throw new Error(`Pulumi printed no preview${text.trim() === "" ? "" : `:\n${text.trim()}`}`);
    }
    // This JSON comes from Pulumi, so it is not validated. Pulumi omits empty lists and empty messages.
    const { steps = [], diagnostics = [] } = JSON.parse(preview) as {
        steps?: Step[];
        diagnostics?: (Omit<Diagnostic, "message"> & { message?: string })[];
    };
    return {
        steps,
        diagnostics: diagnostics.map((each) => ({ message: "", ...each })),
        ...(plan === undefined ? {} : { plan: JSON.parse(plan) as Plan }),
        violations: violationsIn(text),
    };
}

/** Extracts policy violations from Pulumi's event log, which is printed before the preview as JSON lines. */
function violationsIn(text: string): Violation[] {
    return (text.match(/^\{.*"policyEvent":.*\}$/gm) ?? []).flatMap((line) => {
        const { policyEvent } = JSON.parse(line) as { readonly policyEvent?: Violation };
        return policyEvent ?? [];
    });
}

/** The resource name at the end of a URN. The name itself may contain "::". */
export function nameOf(urn: string): string {
    return urn.split("::").slice(3).join("::");
}

/** Matches the Pulumi component types of machines. Beware that worker pools also have the type Node. */
export const machineTypes = /^kubeadm:index:(Node|EtcdMember|LoadBalancer)$/;

/** The machine name in a URN. A load balancer's name is shortened: "prod-load-balancer" becomes "load-balancer". */
export function machineOf(urn: string): string {
    const [balancer = "load-balancer"] = /load-balancer(-\d+)?$/.exec(nameOf(urn)) ?? [];
    return typeOf(urn) === "kubeadm:index:LoadBalancer" ? balancer : nameOf(urn);
}

/** The types of a resource's ancestors, followed by its own type. */
export function typesOf(urn: string): string[] {
    return urn.split("::")[2]?.split("$") ?? [];
}

/** The resource's own type in a URN, without the types of its ancestors. */
export function typeOf(urn: string): string {
    return typesOf(urn).at(-1) ?? "";
}

/** The URN of a resource's parent; empty if it has none. */
export function parentOf({ newState, oldState }: Step): string {
    return newState?.parent ?? oldState?.parent ?? "";
}
