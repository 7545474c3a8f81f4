/*
 * Keeps the `kubeconfig` output from depending on the cluster's script resources. Pulumi reruns a script by deleting
 * and recreating its resource. If `kubeconfig` depended on that resource, Pulumi would also delete any Kubernetes
 * provider that uses `kubeconfig`, and everything deployed through that provider.
 */
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { RemoteScript } from "../machine/remoteScript";

/** Returns a secret copy of `value` whose only Pulumi dependency is the resource `anchor`. */
export function secretDependingOnlyOn(anchor: pulumi.Resource, value: pulumi.Output<string>): pulumi.Output<string> {
    return pulumi.secret(anchor.urn.apply(() => resolveOutputs(value) as Promise<string>));
}

/**
 * Turns off `deleteBeforeReplace` for each `RemoteScript` that reruns by being replaced. In stacks deployed by older
 * pulumi-kubeadm releases, the user's resources depend on these scripts, so deleting a script would delete them too.
 */
export const rerunWithoutDeleting: pulumi.ResourceTransformation = ({ resource, props, opts }) =>
    resource instanceof RemoteScript && opts.replaceOnChanges?.includes("stdin") === true
        ? { props, opts: { ...opts, deleteBeforeReplace: false } }
        : undefined;
