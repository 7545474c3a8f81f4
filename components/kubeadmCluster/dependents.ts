/*
 * Keeps the user's Kubernetes resources from depending on the cluster's setup scripts. Pulumi reruns a script by
 * deleting and recreating it, which could also delete the script's dependents.
 */
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { RemoteScript } from "../machine/remoteScript";

/** Returns a secret copy of `value` whose only Pulumi dependency is the resource `anchor`. */
export function secretDependingOnlyOn(anchor: pulumi.Resource, value: pulumi.Output<string>): pulumi.Output<string> {
    return pulumi.secret(anchor.urn.apply(() => resolveOutputs(value) as Promise<string>));
}

/**
 * Migrates stacks from older pulumi-kubeadm releases, in which the user's resources depend on the setup scripts.
 * With `deleteBeforeReplace`, rerunning a script could delete those resources too.
 */
export const rerunWithoutDeleting: pulumi.ResourceTransformation = ({ resource, props, opts }) =>
    resource instanceof RemoteScript && opts.replaceOnChanges?.includes("stdin") === true
        ? { props, opts: { ...opts, deleteBeforeReplace: false } }
        : undefined;
