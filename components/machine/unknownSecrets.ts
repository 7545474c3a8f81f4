import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";

/**
 * With `--continue-on-error`, an input that comes from a failed step is unknown. Newer SDKs still mark it as secret,
 * and the engine then stops with "malformed RPC secret" instead of skipping the step. An unknown input has no value to
 * hide, so this removes the mark.
 */
export const unmarkUnknownSecrets: pulumi.ResourceTransformation = ({ type, props, opts }) => {
    if (!type.startsWith("command:") || pulumi.runtime.isDryRun()) {
        return undefined;
    }
    const inputs = Object.entries<unknown>(props).map(([name, input]): [string, unknown] => [
        name,
        pulumi.Output.isInstance(input) ? unmarked(input) : input,
    ]);
    return { props: Object.fromEntries(inputs), opts };
};

async function unmarked(input: pulumi.Output<unknown>): Promise<pulumi.Output<unknown>> {
    // `apply` does not call its function for an unknown value.
    const isKnown = (await resolveOutputs(input.apply(() => true))) === true;
    return isKnown ? input : pulumi.unsecret(input);
}
