import * as pulumi from "@pulumi/pulumi";

/** Members of `Output` that exist at run time but are missing from the SDK's types. */
interface OutputInternals {
    readonly isKnown: Promise<boolean>;
    readonly isSecret: Promise<boolean>;
    promise(withUnknowns: true): Promise<unknown>;
}

/**
 * The same value, still secret or unknown if it was, but without its resource dependencies. Pulumi stores a URN for
 * each dependency of each input, which would otherwise be most of a small resource's state.
 */
export function withoutDependencies<T>(value: pulumi.Input<T>): pulumi.Output<pulumi.Unwrap<T>> {
    const output = pulumi.output(value) as unknown as OutputInternals;
    const Output = pulumi.Output as unknown as new (...args: unknown[]) => pulumi.Output<pulumi.Unwrap<T>>;
    return new Output([], output.promise(true), output.isKnown, output.isSecret, Promise.resolve([]));
}
