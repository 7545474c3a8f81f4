import type * as random from "@pulumi/random";
import type { ClusterArgs } from "../../components/cluster/clusterArgs";
import { clusterDataMarker } from "../../components/cluster/restore";
import { noSnapshot } from "../../components/etcd/snapshotFile";

/** The cluster arguments of a stack that has had no earlier update. */
export const firstUpdate: Omit<ClusterArgs, "config" | "platform" | "data"> = {
    knownNodes: [],
    renewals: {},
    admissions: {},
    now: "2026-11-21T08:00:00Z",
    origin: "",
    snapshot: noSnapshot,
};

/** The data marker of a cluster that is not restored. */
export function newData(): random.RandomId {
    return clusterDataMarker("stack-data", false);
}
