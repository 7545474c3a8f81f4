/*
 * Keeps the `kubeconfig` output from depending on the cluster's script resources. Pulumi reruns a script by deleting
 * and recreating it. With such a dependency, Pulumi would also delete the user's Kubernetes provider and all its
 * resources.
 */
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { RemoteScript } from "../machine/remoteScript";

/** Copies a Pulumi output as a secret, and replaces its dependencies with the single resource `anchor`. */
export function secretDependingOnlyOn(anchor: pulumi.Resource, value: pulumi.Output<string>): pulumi.Output<string> {
    return pulumi.secret(anchor.urn.apply(() => resolveOutputs(value) as Promise<string>));
}

/**
 * Turns off `deleteBeforeReplace` for script resources. In stacks deployed by older pulumi-kubeadm releases, the user's
 * resources depend on these scripts, and would be deleted with them.
 */
export const rerunWithoutDeleting: pulumi.ResourceTransformation = ({ resource, props, opts }) =>
    resource instanceof RemoteScript && opts.replaceOnChanges?.includes("stdin") === true
        ? { props, opts: { ...opts, deleteBeforeReplace: false } }
        : undefined;
