import type * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { type RunInputs, stdinToSend } from "./intent";
import { isScriptStep } from "./peerScript";

/**
 * Keeps steps from running again if only their text has changed. `resources` are those of the Pulumi state, by
 * URN.
 */
export function keepUnchangedSteps(
    resources: Readonly<Record<string, { readonly outputs?: RunInputs }>>,
): pulumi.ResourceTransformation {
    const lastRuns = new Map(
        Object.entries(resources).map(([urn, { outputs }]) => [/command:\w+:Command::.*/.exec(urn)?.[0], outputs]),
    );
    return ({ resource, type, name, props, opts }) => {
        const last = lastRuns.get(`${type}::${name}`);
        if (!isScriptStep(resource) || last === undefined) {
            return undefined;
        }
        const desired = props as { readonly stdin: pulumi.Output<string>; readonly triggers: unknown };
        // Resolve the triggers separately, so that stdin neither gets their dependencies nor becomes unknown with them.
        const stdin = desired.stdin.apply(async (text) =>
            stdinToSend(name, { stdin: text, triggers: await resolveOutputs(desired.triggers) }, last, process.env),
        );
        return { props: { ...props, stdin }, opts };
    };
}
