import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../config/clusterConfig";
import { messageOf } from "../../config/values/readers";
import { isInS3 } from "../../config/values/s3";
import { bucketAccessOf } from "./s3/bucket";
import { fetchSnapshot } from "./s3/fetchSnapshot";
import { checkSnapshot, noSnapshot, type Snapshot } from "./snapshotFile";

/**
 * Verifies the snapshot that `restoreFrom` names, after downloading it if it is in S3. This runs before any machine is
 * deleted. `lastKey` is the snapshot encryption key that the previous `pulumi up` used.
 */
export async function snapshotToRestore(
    config: ClusterConfig,
    lastKey: string | undefined,
    olderKeys: readonly string[] = [],
): Promise<Snapshot> {
    const { restoreFrom: from = "", etcdSnapshotsKey: key = lastKey } = config;
    if (!isInS3(from)) {
        return checkSnapshot(from);
    }
    try {
        const backups = join(".state", pulumi.getStack(), "backups");
        return await checkSnapshot(
            await fetchSnapshot({ url: from, access: bucketAccessOf(config), key, olderKeys, backups }),
        );
    } catch (error) {
        return { ...noSnapshot, problems: [`restoreFrom: ${from}: ${messageOf(error)}`] };
    }
}
