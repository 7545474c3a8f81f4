import { sections, severities } from "../../health/finding";
import type { Status } from "./status";

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/** Formats the status in Prometheus' text exposition format. */
export function prometheus(status: Status): string {
    const { stack, cluster, findings } = status;
    const gauge = (name: string, help: string, samples: readonly Sample[]): string[] => [
        `# HELP pulumi_kubeadm_${name} ${help}`,
        `# TYPE pulumi_kubeadm_${name} gauge`,
        ...samples.map(
            ([labels, value]) => `pulumi_kubeadm_${name}{${labelText({ stack, cluster, ...labels })}} ${value}`,
        ),
    ];
    const counts = severities.flatMap((severity) =>
        sections.map((section): Sample => [
            { severity, section },
            findings.filter((each) => each.severity === severity && each.section === section).length,
        ]),
    );
    const healthy = (label: string, rows: Status["nodes" | "etcd"]): Sample[] =>
        rows.map(({ name, health }) => [{ [label]: name }, Number(health === "healthy")]);
    const snapshots = status.snapshots
        .filter(({ newest }) => newest !== "")
        .map(({ machine, newest }): Sample => [{ machine }, seconds(newest)]);
    const lines = [
        ...gauge("healthy", "1 if everything was checked and nothing is wrong.", [
            [{}, Number(status.health === "healthy")],
        ]),
        ...gauge("status_timestamp_seconds", "When the cluster was checked.", [[{}, seconds(status.at)]]),
        ...gauge(
            "findings",
            "Number of findings in each section of the status report, such as etcd. Severity is wrong (a problem), unknown (a check could not run) or note.",
            counts,
        ),
        ...gauge("node_healthy", "1 if the node is healthy.", healthy("node", status.nodes)),
        ...gauge("etcd_member_healthy", "1 if the etcd member is healthy.", healthy("member", status.etcd)),
        ...gauge("snapshot_timestamp_seconds", "When the machine's newest etcd snapshot was taken.", snapshots),
        ...gauge(
            "certificate_expiry_timestamp_seconds",
            "The earliest expiry time of the machine's certificates.",
            expiries(status),
        ),
    ];
    return `${lines.join("\n")}\n`;
}

function expiries({ certificates }: Status): Sample[] {
    const first = new Map<string, number>();
    for (const { machine, end } of certificates.filter((each) => each.end !== "")) {
        first.set(machine, Math.min(seconds(end), first.get(machine) ?? Infinity));
    }
    return [...first].map(([machine, time]) => [{ machine }, time]);
}

function labelText(labels: Sample[0]): string {
    const escape = (value: string): string => value.replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n");
    return Object.entries(labels)
        .map(([name, value]) => `${name}="${escape(value)}"`)
        .join(",");
}

function seconds(time: string): number {
    return Math.floor(Date.parse(time) / 1000);
}
