/* The simulated things of the model: a stack file, a copy of the Pulumi state, and a cluster. */
import type { SavedAttempt } from "../../components/changes/claims";
import type { ClusterFacts } from "../../components/changes/clusterFacts";
import type { ClusterLink } from "../../components/changes/clusterLink";
import type { LiveCluster } from "../../components/changes/liveCluster";
import type { RotationRecord } from "../../components/pki/versions";
import type { ClusterConfig } from "../../config/clusterConfig";

export type StackFile = Partial<ClusterConfig> & Pick<ClusterConfig, "replace" | "confirmDeletion">;

/** Fields are replaced, never changed in place, so a shallow copy is a copy of the state. */
export interface State {
    facts?: ClusterFacts;
    revision: { readonly serial: number; readonly digest: string };
    attempt?: SavedAttempt;
    rotation?: RotationRecord | undefined;
    origin: string | undefined;
    /** The machine of each node that has joined, and the settings that it got last. */
    nodes: Readonly<Record<string, { readonly machine: string; readonly settings: string } | undefined>>;
    /** Only for the invariants: the deletions of completed updates, and those since. */
    deleted: readonly string[];
    deleting: readonly string[];
}

export interface Node {
    readonly machine: string;
    settings: string;
    /** `released` is a volume whose deletion was approved. */
    volume?: "bound" | "released";
}

export class SimulatedCluster {
    /** In an `outage` only the API is down. With `empty`, etcd's data is gone too, and with `dead` all machines. */
    health: "running" | "outage" | "empty" | "dead" = "empty";
    readonly nodes = new Map<string, Node>();
    record: Readonly<Record<string, string>> | undefined;
    lock: string | undefined;
    /** Whether a snapshot off the machines has all of etcd's data. */
    isSaved = false;
    /** The state that last claimed the ConfigMap or changed a machine. */
    latest: State | undefined;
    /** Stands in for random numbers. */
    counter = 0;

    /** Does what read-cluster.sh and claim-cluster.sh do. */
    linkFor(state: State): ClusterLink {
        return {
            isPreview: false,
            backups: "backups",
            read: ({ withVolumes = false }) => Promise.resolve(this.read(withVolumes)),
            claim: (claim, follows, seen) => {
                const hasApi = seen.api === "live" && this.health === "running";
                const isFree = this.lock === undefined || follows.includes(this.lock);
                if (isFree && (!hasApi || seen.record === this.record)) {
                    this.lock = claim;
                    if (hasApi) {
                        this.record = { ...this.record, claim };
                        this.latest = state;
                    }
                }
                return Promise.resolve(this.read(false));
            },
            saveSnapshot: () => {
                this.isSaved = this.hasData();
                return this.isSaved ? Promise.resolve("backups/etcd.db") : Promise.reject(new Error("no member"));
            },
            warn: () => Promise.resolve(),
        };
    }

    hasData(): boolean {
        return this.health === "running" || this.health === "outage";
    }

    /** Does what record-state.sh does. Returns false where that fails. */
    recordState({ serial, digest }: State["revision"], { claim, follows }: SavedAttempt): boolean {
        const isOwn = (held = claim): boolean => follows.length === 0 || [...follows, claim].includes(held);
        const isCurrent = Number(this.record?.["serial"] ?? 0) <= serial && isOwn(this.record?.["claim"]);
        if (!isCurrent || !isOwn(this.lock)) {
            return false;
        }
        [this.record, this.lock] = [{ serial: String(serial), digest, claim }, undefined];
        return true;
    }

    private read(withVolumes: boolean): LiveCluster {
        const api = this.health === "running" ? "live" : this.health === "dead" ? "unreachable" : "down";
        const names = [...this.nodes].flatMap(([name, { volume }]) => (withVolumes && volume ? name : []));
        return {
            api,
            record: api === "live" ? this.record : undefined,
            lock: this.lock,
            nodes: {},
            volumes: names.map((name) => ({ hostPath: {}, claimRef: { namespace: "shop", name } })),
            mounts: names.map((node) => ({ node, claim: `shop/${node}` })),
        };
    }
}
