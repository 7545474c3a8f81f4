import type * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";

/**
 * A resource that represents the data in etcd. It is replaced whenever `pulumi up` restores a snapshot, even when
 * retrying an interrupted restore. All machines depend on this resource.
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
 * A marker resource that makes an etcd restore skip draining and removing the old nodes: the old cluster is being
 * discarded, and the machine that runs kubectl may be gone. A restore replaces `data` (see `clusterDataMarker`), which
 * deletes this marker before any machine. Pulumi then skips the node removal scripts, because they are `deletedWith`
 * the marker. The marker is recreated once the resources in `machines` exist.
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
