import * as pulumi from "@pulumi/pulumi";
import { throwAll } from "./base/problems";
import { changeEffects } from "./changes/changeEffects";
import { type ClusterFacts, facts, knownNodes, recorded } from "./changes/clusterFacts";
import { keyVersionOf } from "./changes/encryption";
import { type LastOutputs, rememberedOf } from "./changes/remembered";
import { asksForRestore, neverRestored } from "./changes/restores";
import { refusals } from "./changes/updateRules";
import { Cluster } from "./components/cluster/cluster";
import { clusterData } from "./components/cluster/restore";
import { noSnapshot } from "./components/etcd/snapshotFile";
import { snapshotToRestore } from "./components/etcd/snapshotToRestore";
import type { MachineRecords, Platform } from "./components/platforms/platform";
import { endpointForNodes } from "./components/platforms/platforms";
import type { ClusterConfig } from "./config/clusterConfig";
import { checkMirrors } from "./mirror/check";

export interface ClusterRequest {
    readonly config: ClusterConfig;
    /** What the last completed update said of the cluster. */
    readonly last: LastOutputs;
    readonly createPlatform: (
        config: ClusterConfig,
        records: MachineRecords,
        data: pulumi.Resource,
    ) => Platform | Promise<Platform>;
    /** The component that the cluster is part of, and what names of its resources begin with; nothing for neither. */
    readonly within?: { readonly parent: pulumi.Resource; readonly prefix: string };
}

export interface MadeCluster {
    readonly cluster: Cluster;
    readonly platform: Platform;
    /** Whether an update before this one completed it. */
    readonly isKnown: boolean;
    /** The output with the key of snapshots in S3, if any were ever sent: they outlive the setting. Secret. */
    readonly keyOutput: { readonly etcdSnapshotsKey?: pulumi.Output<string> };
    /** What the next update needs to know. A failed update never says it, and leaves what was said before. */
    readonly facts: pulumi.Output<ClusterFacts>;
}

/** Refuses what the running cluster cannot take, says what an update means for its nodes, then declares all resources. */
export async function makeCluster({ config, last, createPlatform, within }: ClusterRequest): Promise<MadeCluster> {
    const before = recorded(last.facts);
    const asked = asksForRestore(before?.restore ?? neverRestored, config.restoreFrom ?? "");
    const snapshot = asked ? await snapshotToRestore(config, last.etcdSnapshotsKey) : noSnapshot;
    const after = facts(config, endpointForNodes(config), rememberedOf(config, before, last, snapshot));
    const stepsAtOnce = Number(process.env["PULUMI_NODEJS_PARALLEL"]) || Infinity;
    throwAll("this change", [...snapshot.problems, ...refusals(last.facts, after, stepsAtOnce)]);
    await tell(before, after);
    await tellOfMirrors(config);

    const { origin } = after.restore;
    const { prefix = "", ...opts } = within ?? {};
    const data = clusterData(`${config.clusterName}-data`, asked, opts);
    const platform = await createPlatform(config, { ...after, exists: before !== undefined, isRestored: asked }, data);
    const cluster = new Cluster(
        config.clusterName,
        {
            config,
            platform,
            data,
            // Nothing runs on machines that a restore makes anew.
            knownNodes: before === undefined || asked ? [] : knownNodes(before),
            renewals: after.renewals,
            admissions: before?.admissions ?? {},
            keyVersion: keyVersionOf(before === undefined || asked ? after : before),
            now: new Date().toISOString(),
            origin,
            snapshot,
            prefix,
        },
        opts,
    );
    const key = cluster.etcdSnapshotsKey ?? last.etcdSnapshotsKey;
    return {
        cluster,
        platform,
        keyOutput: key === undefined ? {} : { etcdSnapshotsKey: pulumi.secret(key) },
        isKnown: before !== undefined,
        facts: pulumi.all([cluster.admissions, cluster.completed]).apply(([admissions]) => ({ ...after, admissions })),
    };
}

/** Says what the update means for nodes that run, which a preview's fields do not tell. */
async function tell(before: ClusterFacts | undefined, after: ClusterFacts): Promise<void> {
    for (const line of before === undefined ? [] : changeEffects(before, after)) {
        await pulumi.log.info(line);
    }
}

/** Refuses nothing: machines may have what is missing already, or get an image from its own registry. */
async function tellOfMirrors(config: ClusterConfig): Promise<void> {
    const { missing, unchecked } = await checkMirrors(config);
    for (const line of missing) {
        await pulumi.log.warn(line);
    }
    for (const line of unchecked) {
        await pulumi.log.info(line);
    }
}
