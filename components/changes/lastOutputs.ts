import * as pulumi from "@pulumi/pulumi";
import type { LastOutputs } from "./remembered";

/** The resources in a stack's state, by URN. */
export type Resources = Readonly<Record<string, { readonly outputs?: Readonly<Record<string, unknown>> }>>;

/**
 * The stack's outputs from its last completed `pulumi up`. A StackReference could read them too, but would appear as a
 * resource in previews.
 */
export async function lastOutputsOfStack(): Promise<LastOutputs> {
    const { outputs } = (await invokeBuiltin("readStackOutputs", { name: stackName() })) as { outputs?: LastOutputs };
    return outputs ?? {};
}

/** The resources of this stack with their last outputs, secrets included. */
export async function resourcesOfStack(): Promise<Resources> {
    const { outputs } = (await invokeBuiltin("readStackResourceOutputs", { stackName: stackName() })) as {
        outputs?: unknown;
    };
    return unwrapSecrets(outputs ?? {}) as Resources;
}

/** The resource name at the end of a URN. */
export function nameInUrn(urn: string): string {
    return urn.slice(urn.lastIndexOf("::") + 2);
}

/**
 * Unwraps nested secrets. The Pulumi SDK leaves a secret wrapped if it contains another secret, for example a secret
 * SSH connection that contains a private key.
 */
function unwrapSecrets(value: unknown): unknown {
    if (typeof value !== "object" || value === null || pulumi.Resource.isInstance(value)) {
        return value;
    }
    if (pulumi.runtime.isRpcSecret(value)) {
        return unwrapSecrets(pulumi.runtime.unwrapRpcSecret(value));
    }
    return Array.isArray(value)
        ? value.map(unwrapSecrets)
        : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, unwrapSecrets(part)]));
}

/** Invokes a built-in function of the Pulumi engine. The result is untyped. */
function invokeBuiltin(what: string, args: pulumi.Inputs): Promise<unknown> {
    return pulumi.runtime.invoke(`pulumi:pulumi:${what}`, args, { async: true });
}

function stackName(): string {
    return [pulumi.getOrganization(), pulumi.getProject(), pulumi.getStack()].join("/");
}
