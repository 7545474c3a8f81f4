import { Resource } from "@pulumi/pulumi";

/** Stops the Pulumi SDK from parsing a stack trace for every resource and storing it in the state. */
export function disableResourceStackTraces(): void {
    // The SDK has no option to turn off stack traces, so replace `Resource.callsites`, which collects them.
    // Use Object.assign, because `callsites` is missing from the SDK's types.
    Object.assign(Resource, { callsites: () => [] });
}
