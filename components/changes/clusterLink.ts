import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { admin, loadBalancer } from "../../base/machinesInFront";
import { resultsPath } from "../../base/resultsPath";
import type { ClusterConfig } from "../../config/clusterConfig";
import { saveSnapshot } from "../etcd/snapshots/saveSnapshot";
import { askMachine } from "../machine/askMachine";
import type { Connection } from "../machine/machine";
import { Script } from "../machine/script";
import { configuredConnection } from "../platforms/hosts/identity";
import { advise } from "./announce";
import { type ClusterFacts, stateFormat } from "./clusterFacts";
import { type LiveCluster, type Query, readLiveCluster } from "./liveCluster";
import { etcdMembers } from "./restores";
import type { SavedState } from "./savedState";

const claimCluster = new Script("components/cluster/claim-cluster.sh", "kubectl-once.sh", "state.sh");

/** All that the safeguards do outside the program. */
export interface ClusterLink {
    readonly isPreview: boolean;
    /** The folder for snapshots on this computer. */
    readonly backups: string;
    read(query: Query): Promise<LiveCluster>;
    /** Stores `claim` in the cluster, unless another update has claimed it since `seen`. Reads the cluster again. */
    claim(claim: string, follows: readonly string[], seen: LiveCluster): Promise<LiveCluster>;
    /** Takes a snapshot of etcd and copies it off the machines. Returns where it is. */
    saveSnapshot(): Promise<string>;
    warn(line: string): Promise<void>;
}

interface LinkArgs {
    readonly config: ClusterConfig;
    readonly before: ClusterFacts;
    readonly state: SavedState;
    /** The name of the KubeadmCluster with a hyphen, or empty. */
    readonly prefix: string;
}

/** Reaches the running cluster over SSH. */
export function sshLink({ config, before, state, prefix }: LinkArgs, opts: pulumi.InvokeOptions): ClusterLink {
    // Also try the SSH logins from the stack configuration, because those in the Pulumi state may be outdated.
    const configured = (name: string): Connection[] =>
        before.machines?.[name] === undefined ? [] : [configuredConnection(config, name) ?? []].flat();
    const loginsOf = (name: string): Connection[] => [...state.loginOf(name), ...configured(name)];
    const others = [...before.controlPlaneNodes.flatMap(loginsOf), ...[loadBalancer, admin].flatMap(configured)];
    const { kubeconfig } = state;
    const backups = join(".state", pulumi.getStack(), resultsPath(prefix.slice(0, -1)), "backups");
    return {
        isPreview: pulumi.runtime.isDryRun(),
        backups,
        read: (query) => readLiveCluster({ ...query, groups: [state.admin, others], kubeconfig }, opts),
        claim: async (claim, follows, { api, version = "", via = [] }) => {
            const values = {
                NODE: "the cluster",
                KUBECONFIG_TEXT: kubeconfig,
                CLAIM: claim,
                FOLLOWS: follows,
                FORMAT: stateFormat,
                HAS_API: api === "live",
                RESOURCE_VERSION: version,
            };
            await Promise.all(via.map((machine) => askMachine(machine, claimCluster, values, opts)));
            return readLiveCluster({ groups: [via], kubeconfig }, opts);
        },
        saveSnapshot: () => {
            const logins = etcdMembers(before).flatMap((name) => loginsOf(name).map((login) => ({ name, login })));
            return saveSnapshot({ logins, backups, bucket: config.etcdSnapshots.to }, opts);
        },
        warn: (line) => advise(line, opts.parent),
    };
}
