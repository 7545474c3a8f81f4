import type { Described } from "../../stack/described";
import { type EtcdMember, etcdMember } from "../etcdMember";
import type { Finding } from "../finding";
import { repairedBy } from "../fix";
import { reportOf, type Observation } from "../observation";
import type { Rule } from "./rule";

const quotaWarningRatio = 0.8;

/** Reports etcd alarms, databases near their quota, and members that are unhealthy, missing or unexpected. */
export const etcdRule: Rule = (described, seen) => {
    const answering = answeringMembers(described, seen);
    return [
        ...described.etcdMembers.flatMap((name) => memberFindings(name, described, seen)),
        ...alarmFindings(answering),
        ...listFindings(described, answering),
        ...disagreements(answering),
    ];
};

/** The status of the etcd member on a machine; undefined if the machine sent no report. */
export function memberOn(machine: string, seen: Observation): EtcdMember | undefined {
    const report = reportOf(seen, machine);
    return report === undefined
        ? undefined
        : etcdMember(report.etcd ?? { error: "etcd is not installed on the machine" });
}

function answeringMembers({ etcdMembers }: Described, seen: Observation): [string, EtcdMember][] {
    return etcdMembers.flatMap((name): [string, EtcdMember][] => {
        const member = memberOn(name, seen);
        return member === undefined || member.id === "" ? [] : [[name, member]];
    });
}

function memberFindings(subject: string, { machines, etcdVersion }: Described, seen: Observation): Finding[] {
    const member = memberOn(subject, seen);
    const finding = { severity: "wrong", section: "etcd", subject } as const;
    if (member === undefined) {
        return [];
    }
    const isStacked = machines.some(({ name, role }) => name === subject && role === "control-plane");
    const logs = isStacked
        ? `see /etc/kubernetes/manifests/etcd.yaml and /var/log/pods/kube-system_etcd-${subject}_*, on the machine`
        : "run journalctl -u etcd on the machine";
    const findings: Finding[] = [];
    if (member.problem !== "") {
        findings.push({ ...finding, what: `etcd is not healthy: ${member.problem}`, repair: logs });
    } else if (member.leaderId === "" || member.leaderId === "0") {
        findings.push({ ...finding, what: "etcd has no leader", repair: "repair the other etcd members first" });
    }
    if (etcdVersion !== undefined && member.version !== "" && member.version !== etcdVersion) {
        const what = `etcd ${member.version} is running, but ${etcdVersion} is configured`;
        findings.push({
            ...finding,
            what,
            repair: "if an upgrade was interrupted, run npm start; otherwise replace the machine",
        });
    }
    if (member.sizeBytes > quotaWarningRatio * member.quotaBytes) {
        const percent = Math.round((100 * member.sizeBytes) / member.quotaBytes);
        const advice = "if etcd is still too full, delete objects or raise quota-backend-bytes in etcdExtraArgs";
        findings.push({
            ...finding,
            what: `etcd's database is ${percent} % of its quota`,
            ...repairedBy([{ kind: "etcd" }], advice),
        });
    }
    return findings;
}

/** Reports each etcd alarm once. Every member lists all alarms, even an alarm raised by a member that is now down. */
function alarmFindings(answering: readonly [string, EtcdMember][]): Finding[] {
    const alarms = answering.flatMap(([, member]) => member.alarms);
    const raised = new Map(alarms.map((alarm) => [`${alarm.memberId} ${alarm.name}`, alarm]));
    return [...raised.values()].map(({ memberId, name }) => ({
        severity: "wrong",
        section: "etcd",
        subject: memberList(answering)?.find(({ id }) => id === memberId)?.name ?? `member ${hex(memberId)}`,
        what: `etcd has raised the alarm ${name}`,
        ...(name === "NOSPACE"
            ? repairedBy([{ kind: "etcd" }])
            : { repair: "this member's data is damaged; replace its machine (docs/tasks/machines.md)" }),
    }));
}

/** The number of voting etcd members. Falls back to the configured member count if no member responds. */
export function voters(described: Described, seen: Observation): number {
    const members = memberList(answeringMembers(described, seen));
    return members?.filter(({ isLearner }) => !isLearner).length ?? described.etcdMembers.length;
}

/** The member list of the first member that responds. */
function memberList(answering: readonly [string, EtcdMember][]): EtcdMember["members"] | undefined {
    return answering.map(([, { members }]) => members).find((members) => members.length > 0);
}

/** Compares etcd's member list with the configured members. */
function listFindings({ etcdMembers }: Described, answering: readonly [string, EtcdMember][]): Finding[] {
    const members = memberList(answering);
    if (members === undefined) {
        return [];
    }
    const finding = { severity: "wrong", section: "etcd" } as const;
    const missing = etcdMembers
        .filter((name) => !members.some((member) => member.name === name))
        .map((subject) => ({
            ...finding,
            subject,
            what: "is not a member of etcd",
            repair: "if the machine has not joined the cluster yet, run npm start. Otherwise replace the machine, which deletes its etcd snapshots and may destroy its local volumes",
        }));
    const unexpected = members
        .filter(({ name }) => !etcdMembers.includes(name))
        .map(({ id, name }) => ({
            ...finding,
            subject: name === "" ? `member ${hex(id)}` : name,
            what:
                name === ""
                    ? "is a member of etcd, but has never started"
                    : "is a member of etcd, but not in the stack configuration",
            repair: `if the member's machine was removed or replaced, run this on ${answering[0]?.[0] ?? ""}: env $(cat /usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf) etcdctl member remove ${hex(id)}`,
        }));
    const learners = members
        .filter(({ name, isLearner }) => isLearner && etcdMembers.includes(name))
        .map(({ name: subject }) => ({
            ...finding,
            subject,
            what: "is a learner, which has no vote",
            repair: "run npm start to complete the join and promote the learner",
        }));
    return [...missing, ...unexpected, ...learners];
}

/** Reports etcd members that disagree on the leader or the cluster id, which means that their data may differ. */
function disagreements(answering: readonly [string, EtcdMember][]): Finding[] {
    const finding = { severity: "wrong", section: "etcd", subject: "cluster" } as const;
    const repair = "check the etcd logs and the network between the members";
    const clusters = new Set(answering.map(([, { clusterId }]) => clusterId));
    const leaders = new Set(answering.map(([, { leaderId }]) => leaderId).filter((id) => id !== "" && id !== "0"));
    return [
        ...(clusters.size > 1
            ? [
                  {
                      ...finding,
                      what: "the members of etcd belong to different clusters",
                      repair,
                      preventsRepair: true as const,
                  },
              ]
            : []),
        ...(leaders.size > 1 ? [{ ...finding, what: "the members of etcd follow different leaders", repair }] : []),
    ];
}

/** A member id in hexadecimal, as etcdctl prints it. */
function hex(id: string): string {
    return BigInt(id === "" ? 0 : id).toString(16);
}
