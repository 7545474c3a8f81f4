import type { NodeFacts } from "../cluster/clusterOutputs";
import { platforms } from "../platforms/platforms";
import type { ClusterConfig } from "../../config/clusterConfig";
import { etcdNames } from "../../config/rules/etcd";
import { nodeNames } from "../../config/rules/nodes";
import type { ClusterFacts, CarriedOverFacts } from "./clusterFacts";
import { issueDate, renewals } from "./renewals";
import { generationsAfter } from "./replacements";
import { neverRestored, restoreAfter } from "./restores";

/** The stack outputs that the next `pulumi up` reads. */
export interface LastOutputs {
    readonly facts?: unknown;
    readonly nodes?: NodeFacts[];
    readonly etcdSnapshotsKey?: string;
    readonly certificatesEnd?: Readonly<Record<string, string>>;
}

/** Computes the fields of `ClusterFacts` that depend on the previous `pulumi up`. */
export function carryOverFacts(
    config: ClusterConfig,
    before: ClusterFacts | undefined,
    { certificatesEnd = {} }: LastOutputs,
    // The SHA-256 of the etcd snapshot, if this update restores one.
    { checksum }: { readonly checksum: string },
): CarriedOverFacts {
    const today = new Date().toISOString().slice(0, "2026-11-21".length);
    const days = config.renewCertificatesBefore;
    const { controlPlanes, workers } = nodeNames(config);
    const platform = platforms[config.platform];
    const nodes = [...controlPlanes, ...workers];
    const machines = [...etcdNames(config), ...nodes, ...platform.machinesInFront(config)];
    return {
        renewals: renewals(before?.renewals ?? {}, certificatesEnd, { today, days }),
        ...(workers.length === 0
            ? {}
            : { workerCertificatesIssued: issueDate(before?.workerCertificatesIssued, { today, days }) }),
        // Raising a machine's generation replaces the machine. Raise none until the first `pulumi up` has completed,
        // because etcd may still have only one member, and replacing that member would delete the cluster's data.
        generations: before === undefined ? {} : generationsAfter(before, { nodes: machines, replace: config.replace }),
        restore: restoreAfter(before?.restore ?? neverRestored, config.restoreFrom ?? "", checksum),
        hosts: platform.assignHosts(nodes, before?.hosts ?? {}),
    };
}
