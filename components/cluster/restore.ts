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
 * 1. The restore replaces `data` (see `clusterDataMarker`), so Pulumi deletes this marker before any machine.
 * 2. The node removal scripts have `deletedWith` set to this marker, so Pulumi does not run them.
 * 3. Pulumi recreates the marker after it has created `machines`.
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
