import type { Role } from "../../components/machine/machine";
import type { Fix } from "./fix";

/** Most severe first: "wrong" is a problem, "unknown" is a check that could not run, and "note" is informational. */
export const severities = ["wrong", "unknown", "note"] as const;
export const sections = [
    "cluster",
    "nodes",
    "etcd",
    "snapshots",
    "load balancers",
    "certificates",
    "drift",
    "risks",
] as const;

/** Whether a finding is a problem, a check that could not be made, or only information. */
export type Severity = (typeof severities)[number];

/** The section of the `npm run status` output in which a finding belongs. */
export type Section = (typeof sections)[number];

/** A problem or note that a health check found. */
export interface Finding {
    readonly severity: Severity;
    readonly section: Section;
    /** The machine that the finding is about, or "cluster". */
    readonly subject: string;
    /** What was observed. */
    readonly what: string;
    /** How to fix the problem. */
    readonly repair: string;
    /** The actions that `npm run repair` takes; absent if the user must fix the problem by hand. */
    readonly fixes?: readonly Fix[];
    /** Stops `npm run repair` from reapplying the configuration. Set when reapplying could harm the cluster. */
    readonly preventsRepair?: true;
}

/** The health of a cluster or machine, determined by its most severe finding. */
export type Health = "healthy" | "wrong" | "unknown";

/** Derives the overall health from the most severe finding. Findings with severity "note" are ignored. */
export function healthOf(findings: readonly Finding[]): Health {
    const has = (severity: Severity): boolean => findings.some((finding) => finding.severity === severity);
    return has("wrong") ? "wrong" : has("unknown") ? "unknown" : "healthy";
}

/** Looks up a machine's health in one section of the status, such as "etcd". */
export type HealthIn = (section: Section, subject: string) => Health;

/** Maps the cluster's health to the exit code of `npm run status`. */
export const exitCodes: Readonly<Record<Health, number>> = { healthy: 0, wrong: 1, unknown: 2 };

/** The section of the `npm run status` output that covers machines with this role. */
export function sectionOf(role: Role): Section {
    return role === "etcd" ? "etcd" : role === "load-balancer" ? "load balancers" : "nodes";
}

const headings: Readonly<Record<Severity, string>> = {
    wrong: "WRONG",
    unknown: "COULD NOT BE CHECKED",
    note: "GOOD TO KNOW",
};

/** Formats findings for a terminal, grouped by severity. */
export function findingsText(findings: readonly Finding[]): string {
    const groups = severities.flatMap((severity) => {
        const lines = findings
            .filter((finding) => finding.severity === severity)
            .map(({ subject, what, repair }) => `  ${subject}: ${what}\n      ${repair}`);
        return lines.length === 0 ? [] : [headings[severity], ...lines].join("\n");
    });
    return groups.join("\n\n");
}
