import type * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";

/**
 * A marker resource that is replaced on every attempt to restore an etcd snapshot. All machines depend on it, so that a
 * restore rebuilds them.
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
 * A marker resource that makes Pulumi skip draining and removing the old nodes during an etcd restore. The old cluster
 * is being discarded, and the machine that would run `kubectl drain` may be gone. It works as follows:
 * 1. A restore replaces the `clusterDataMarker` resource, whose value is an input of the removal marker.
 * 2. Pulumi therefore deletes the removal marker, before deleting any machine.
 * 3. Pulumi skips the node removal scripts, because their `deletedWith` option names the removal marker.
 * 4. Pulumi recreates the removal marker once the resources listed in `machines` exist.
 */
export function removalMarker(
    name: string,
    data: random.RandomId,
    machines: readonly pulumi.Resource[],
    opts: pulumi.CustomResourceOptions,
): random.RandomId {
    return new random.RandomId(
        name,
        { byteLength: 4, keepers: { data: data.hex } },
        { ...opts, dependsOn: [...machines] },
    );
}
