import * as pulumi from "@pulumi/pulumi";

/** Members of `Output` that exist at run time but are missing from the SDK's types. */
interface OutputInternals {
    readonly isKnown: Promise<boolean>;
    readonly isSecret: Promise<boolean>;
    promise(withUnknowns: true): Promise<unknown>;
}

/**
 * Strips the resource dependencies from a value. Secret values stay secret, and unknown values stay unknown. Pulumi
 * stores a URN for each dependency of each input, and those URNs can make up most of a small resource's state.
 */
export function withoutDependencies<T>(value: pulumi.Input<T>): pulumi.Output<pulumi.Unwrap<T>> {
    const output = pulumi.output(value) as unknown as OutputInternals;
    const Output = pulumi.Output as unknown as new (...args: unknown[]) => pulumi.Output<pulumi.Unwrap<T>>;
    return new Output([], output.promise(true), output.isKnown, output.isSecret, Promise.resolve([]));
}
