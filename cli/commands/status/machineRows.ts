import type { Described } from "../../stack/described";
import type { Health, HealthIn } from "../../health/finding";
import { type ChangedFile, isUp } from "../../health/report";
import { certificatesOf, daysBetween } from "../../health/rules/certificates";
import type { Limits } from "../../health/rules/rule";
import { reportOf, type Observation } from "../../health/observation";

/** A row of the load balancer table in `npm run status`. */
export interface BalancerRow {
    readonly name: string;
    readonly health: Health;
}

export function balancerRows({ machines }: Described, healthIn: HealthIn): BalancerRow[] {
    return machines
        .filter(({ role }) => role === "load-balancer")
        .map(({ name }) => ({ name, health: healthIn("load balancers", name) }));
}

/** An API server as a load balancer sees it. */
export interface BackendRow {
    readonly loadBalancer: string;
    readonly name: string;
    readonly health: Health;
    /** UP, DOWN, MAINT, …, as HAProxy reports it. */
    readonly state: string;
    readonly check: string;
}

export function backendRows({ machines }: Described, seen: Observation): BackendRow[] {
    return machines
        .filter(({ role }) => role === "load-balancer")
        .flatMap(({ name: loadBalancer }) =>
            (reportOf(seen, loadBalancer)?.backends ?? []).map(({ name, state, check }) => ({
                loadBalancer,
                name,
                health: isUp({ state }) ? "healthy" : "wrong",
                state,
                check,
            })),
        );
}

/** A row of the certificate table. For the kubeconfig's client certificate, `machine` is set to "cluster". */
export interface CertificateRow {
    readonly machine: string;
    readonly file: string;
    readonly health: Health;
    /** The expiry in ISO 8601; empty when the certificate cannot be read. */
    readonly end: string;
    /** Whole days until expiry, negative if expired; null if the certificate cannot be read. */
    readonly daysLeft: number | null;
}

export function certificateRows(
    described: Described,
    seen: Observation,
    { certificateDays }: Limits,
): CertificateRow[] {
    return certificatesOf(described, seen).map(({ machine, file, end }) => {
        const daysLeft = end === undefined ? null : daysBetween(seen.at, end);
        const health = daysLeft === null ? "unknown" : daysLeft < certificateDays ? "wrong" : "healthy";
        return { machine, file, health, end: end?.toISOString() ?? "", daysLeft };
    });
}

/** The etcd snapshots of one machine. */
export interface SnapshotRow {
    readonly machine: string;
    readonly health: Health;
    /** The state of the systemd snapshot timer; empty if no snapshots are scheduled. */
    readonly schedule: string;
    /** The result of the last scheduled snapshot; empty if no snapshots are scheduled. */
    readonly lastRun: string;
    /** When the newest snapshot was taken, in ISO 8601; empty when there is none. */
    readonly newest: string;
}

export function snapshotRows({ etcdMembers }: Described, seen: Observation, healthIn: HealthIn): SnapshotRow[] {
    return etcdMembers.flatMap((machine) => {
        const snapshots = reportOf(seen, machine)?.snapshots;
        if (snapshots === undefined) {
            return [];
        }
        const { schedule, lastRun, newest } = snapshots;
        return [
            { machine, health: healthIn("snapshots", machine), schedule, lastRun, newest: newest?.toISOString() ?? "" },
        ];
    });
}

/** A row of the drift table: which files on a machine have changed since `pulumi up` wrote them. */
export interface DriftRow {
    readonly machine: string;
    readonly health: Health;
    /** How many files are checked for drift; null if `pulumi up` has not recorded their checksums. */
    readonly files: number | null;
    readonly changed: readonly ChangedFile[];
}

export function driftRows({ machines, isObserved }: Described, seen: Observation, healthIn: HealthIn): DriftRow[] {
    return (isObserved ? [] : machines)
        .filter(({ role }) => role !== "bastion")
        .map(({ name: machine }) => {
            const report = reportOf(seen, machine);
            return {
                machine,
                health: report === undefined ? "unknown" : healthIn("drift", machine),
                files: report?.recordedFiles ?? null,
                changed: report?.changedFiles ?? [],
            };
        });
}
