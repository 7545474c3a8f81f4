import * as pulumi from "@pulumi/pulumi";

/** Waits for all outputs in a value. In a preview what only the update knows is there as something that `isUnknown`. */
export function opened(value: unknown): Promise<unknown> {
    // `promise` is missing from the SDK's types only.
    return (pulumi.output(value) as unknown as { promise(withUnknowns: true): Promise<unknown> }).promise(true);
}
