import type * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";

/**
 * Declares a marker resource that stands for the cluster's etcd data. Every attempt to restore a snapshot replaces the
 * marker. Other resources depend on the marker to order their own replacement after it.
 */
export function clusterDataMarker(
    name: string,
    isRestored: boolean,
    opts?: pulumi.CustomResourceOptions,
): random.RandomId {
    return new random.RandomId(
        name,
        { byteLength: 4, keepers: { restore: isRestored ? new Date().toISOString() : "" } },
        { ...opts, deleteBeforeReplace: true, ignoreChanges: isRestored ? [] : ["keepers"] },
    );
}

/**
 * Declares a marker resource that an etcd restore deletes. Pass it as `deletedWith` to skip draining a node during a
 * restore, when the machine that runs kubectl may be gone.
 */
export function removalMarker(
    name: string,
    // The result of `clusterDataMarker`. Its value must be an input of the removal marker, so that a restore deletes
    // the removal marker before any machine. `dependsOn` would not be enough.
    data: random.RandomId,
    // The machines to wait for before creating the resource.
    machines: readonly pulumi.Resource[],
    opts: pulumi.CustomResourceOptions,
): random.RandomId {
    return new random.RandomId(
        name,
        { byteLength: 4, keepers: { data: data.hex } },
        { ...opts, dependsOn: [...machines] },
    );
}
