import * as pulumi from "@pulumi/pulumi";

/**
 * Resolves all Pulumi outputs nested in a value. In a preview, unknown values become markers that `isUnknown` detects.
 */
export function resolveOutputs(value: unknown): Promise<unknown> {
    // `promise` exists at run time but is missing from the SDK's types.
    return (pulumi.output(value) as unknown as { promise(withUnknowns: true): Promise<unknown> }).promise(true);
}

/**
 * Resolves all Pulumi outputs nested in a value. Throws if an output is unknown, which happens when Pulumi skips the
 * resource that produces it.
 */
export async function resolveKnown<T>(value: pulumi.Input<T>): Promise<pulumi.Unwrap<T>> {
    const resolved = await resolveOutputs(value);
    if (pulumi.containsUnknowns(resolved)) {
        throw new Error("a dependency of this resource failed or was skipped; run pulumi up on the whole stack");
    }
    return resolved as pulumi.Unwrap<T>;
}
