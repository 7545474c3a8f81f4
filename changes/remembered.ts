import { platforms } from "../components/platforms/platforms";
import type { ClusterConfig } from "../config/clusterConfig";
import { etcdNames } from "../config/rules/etcd";
import { nodeNames } from "../config/rules/nodes";
import type { ClusterFacts, Remembered } from "./clusterFacts";
import { renewals } from "./renewals";
import { generationsAfter } from "./replacements";
import { neverRestored, restoreAfter } from "./restores";

/** Outputs of a stack that its next update reads. */
export interface LastOutputs {
    readonly facts?: unknown;
    readonly etcdSnapshotsKey?: string;
    readonly certificatesEnd?: Readonly<Record<string, string>>;
}

/** What an update adds to its configuration from the one before it; `checksum` is that of the snapshot to restore. */
export function rememberedOf(
    config: ClusterConfig,
    before: ClusterFacts | undefined,
    { certificatesEnd = {} }: LastOutputs,
    { checksum }: { readonly checksum: string },
): Remembered {
    const today = new Date().toISOString().slice(0, "2026-11-21".length);
    const days = config.renewCertificatesBefore;
    const { controlPlanes, workers } = nodeNames(config);
    const platform = platforms[config.platform];
    const nodes = [...controlPlanes, ...workers];
    const machines = [...etcdNames(config), ...nodes, ...platform.machinesInFront(config)];
    return {
        renewals: renewals(before?.renewals ?? {}, certificatesEnd, { today, days }),
        // Until the first update has ended, nobody knows whether another machine holds the cluster's data.
        generations: before === undefined ? {} : generationsAfter(before, { nodes: machines, replace: config.replace }),
        restore: restoreAfter(before?.restore ?? neverRestored, config.restoreFrom ?? "", checksum),
        hosts: platform.assignHosts(nodes, before?.hosts ?? {}),
    };
}
