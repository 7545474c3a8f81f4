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
 * A marker resource that keeps an etcd restore from draining and removing the old nodes. The old cluster is discarded
 * anyway, and the machine that runs kubectl may be gone. During a restore, Pulumi replaces the `clusterDataMarker`
 * resource, and therefore deletes this marker before it deletes any machine. It then skips the node removal scripts,
 * because their `deletedWith` option names this marker. The marker is recreated once `machines` exist.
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
