import type { Described } from "../../stack/described";
import { exitCodes, type Finding, type Health, type HealthIn, healthOf } from "../../health/finding";
import { checkHealth } from "../../health/checkHealth";
import { voters } from "../../health/rules/etcd";
import type { Limits } from "../../health/rules/rule";
import {
    backendRows,
    type BackendRow,
    balancerRows,
    type BalancerRow,
    certificateRows,
    type CertificateRow,
    driftRows,
    type DriftRow,
    snapshotRows,
    type SnapshotRow,
} from "./machineRows";
import { memberRows, type MemberRow, nodeRows, type NodeRow } from "./nodeRows";
import type { Observation } from "../../health/observation";

/** The status of a cluster, as `--json` prints it. */
export interface Status {
    /** The schema version of the `status --json` output. */
    readonly schema: 1;
    readonly stack: string;
    readonly cluster: string;
    /** `host:port` of the API server, as the nodes see it. */
    readonly endpoint: string;
    /** The time of the check, in ISO 8601. */
    readonly at: string;
    readonly health: Health;
    readonly exitCode: number;
    /** The problems found, most severe first. `isRepairable` marks those that `npm run repair` can fix. */
    readonly findings: readonly (Omit<Finding, "fixes" | "preventsRepair"> & { readonly isRepairable?: true })[];
    readonly nodes: readonly NodeRow[];
    readonly etcd: readonly MemberRow[];
    /**
     * The number of voting etcd members, including those that the stack does not declare. A quorum is more than half.
     */
    readonly etcdVoters: number;
    readonly snapshots: readonly SnapshotRow[];
    readonly loadBalancers: readonly BalancerRow[];
    readonly backends: readonly BackendRow[];
    readonly certificates: readonly CertificateRow[];
    readonly drift: readonly DriftRow[];
}

/** Computes the status by comparing the desired and the observed state. `more` holds extra findings to include. */
export function statusOf(
    stack: string,
    described: Described,
    seen: Observation,
    limits: Limits,
    more: readonly Finding[] = [],
): Status {
    const findings = [...more, ...checkHealth(described, seen, limits)];
    const healthIn: HealthIn = (section, subject) =>
        healthOf(findings.filter((finding) => finding.section === section && finding.subject === subject));
    const health = healthOf(findings);
    return {
        schema: 1,
        stack,
        cluster: described.clusterName,
        endpoint: described.endpoint,
        at: seen.at.toISOString(),
        health,
        exitCode: exitCodes[health],
        findings: findings.map(({ severity, section, subject, what, repair, fixes }) => ({
            ...{ severity, section, subject, what, repair },
            ...(fixes === undefined ? {} : { isRepairable: true }),
        })),
        nodes: nodeRows(described, seen, healthIn),
        etcd: memberRows(described, seen, healthIn),
        etcdVoters: voters(described, seen),
        snapshots: snapshotRows(described, seen, healthIn),
        loadBalancers: balancerRows(described, healthIn),
        backends: backendRows(described, seen),
        certificates: certificateRows(described, seen, limits),
        drift: driftRows(described, seen, healthIn),
    };
}
