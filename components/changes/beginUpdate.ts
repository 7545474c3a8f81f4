import { throwAll } from "../../base/problems";
import { messageOf } from "../../config/values/readers";
import type { ClusterLink } from "./clusterLink";
import { splitConfirmations, withoutSnapshot } from "./confirmations";
import { endangersEtcd } from "./deletions";
import type { LiveCluster } from "./liveCluster";
import { type Approval, requireOwnership, type Update } from "./safeguards";

/**
 * What an approved update does before its first step: it claims the cluster, and saves a snapshot if etcd's data is at
 * stake. `stored` is the claim that the Pulumi state holds by now. Throws if the update must not go on.
 */
export async function beginUpdate(
    update: Update,
    { attempt: { follows }, live }: Approval,
    stored: string,
    cluster: ClusterLink,
): Promise<void> {
    if (live === undefined) {
        return;
    }
    // With `--target`, Pulumi may not have stored a new claim.
    if (!cluster.isPreview && live.api !== "unreachable" && !follows.includes(stored)) {
        const claimed = await cluster.claim(stored, follows, live);
        requireOwnership(update, [...follows, stored], claimed);
        // A full etcd refuses all writes, and this update may be the one that raises its quota.
        if (claimed.record?.["claim"] !== stored && claimed.lock !== stored) {
            await cluster.warn("the cluster could not be claimed; make sure that no other update runs meanwhile");
        }
    }
    if (endangersEtcd(update)) {
        await saveSnapshot(update, live, cluster);
    }
}

async function saveSnapshot({ config, before }: Update, { api }: LiveCluster, cluster: ClusterLink): Promise<void> {
    if (cluster.isPreview) {
        const condition = api === "live" ? "" : ", if a member answers";
        await cluster.warn(`the update first saves a snapshot of etcd in ${cluster.backups}${condition}`);
        return;
    }
    try {
        const places = await cluster.saveSnapshot();
        await cluster.warn(`saved a snapshot of etcd in ${places}; to get its data back, set restoreFrom to it`);
    } catch (error) {
        const { current, serial } = splitConfirmations(config.confirmDeletion, before);
        const problem = `no snapshot of etcd could be saved before this update: ${messageOf(error)}`;
        const advice = `fix that, or add ${withoutSnapshot}@${serial} to confirmDeletion to go on without one`;
        throwAll("this change", api === "live" && !current.includes(withoutSnapshot) ? [`${problem}; ${advice}`] : []);
        await cluster.warn(problem);
    }
}
