import type { runtime } from "@pulumi/pulumi";
import { tlsOutputs } from "./tlsOutputs";

/** A bootstrap token without its dot, as the random provider generates it. */
export const tokenText = "abcdef0123456789abcdef";

/** The outputs of all of a cluster's providers, for `mockPulumi`. A machine's identity contains its resource name. */
export function clusterOutputs(resource: runtime.MockResourceArgs): Record<string, unknown> {
    switch (resource.type) {
        case "command:local:Command":
        case "command:remote:Command":
            return { stdout: `stdout of ${resource.name}` };
        case "random:index/randomPassword:RandomPassword":
            return { result: tokenText };
        case "pulumi:index:Stash":
            return { output: (resource.inputs as Record<string, unknown>)["input"] };
        default:
            return tlsOutputs(resource);
    }
}
