import type { Described, DescribedMachine } from "../../stack/described";
import { type Finding, sectionOf } from "../finding";
import { type Observation, reportOf } from "../observation";
import { etcdData, nodeCredentials } from "./installation";
import type { Rule } from "./rule";

/**
 * Reports machines that were reset or lost their etcd data or kubelet credentials, and so must join the cluster again.
 * There is no automatic fix: an etcd member that starts without its data could bootstrap a second, empty cluster.
 */
export const lostMachineRule: Rule = (described, seen) => {
    const { machines, etcdMembers } = described;
    const intact = etcdMembers.filter(
        (name) => !isBlank(described, seen, name) && reportOf(seen, name)?.absentFiles?.includes(etcdData) !== true,
    );
    return machines.flatMap((machine): Finding[] => {
        const { name: subject, role } = machine;
        const lost = reportOf(seen, subject)?.absentFiles?.find((path) =>
            [etcdData, ...nodeCredentials].includes(path),
        );
        const what = isBlank(described, seen, subject)
            ? "the machine was reinstalled or reset: it has neither certificates nor the file that marks it as part of this cluster"
            : lost && `${lost} is missing, possibly due to kubeadm reset`;
        const repair = advice(described, machine, 2 * intact.length > etcdMembers.length);
        const blocks = role === "worker" ? {} : { preventsRepair: true as const };
        return what === undefined
            ? []
            : [{ severity: "wrong", section: sectionOf(role), subject, what, repair, ...blocks }];
    });
};

/** Whether a machine was wiped: its certificates and pulumi-kubeadm's bookkeeping files are all gone. */
function isBlank({ claimsMachines }: Described, seen: Observation, name: string): boolean {
    const report = claimsMachines && reportOf(seen, name);
    return (
        report !== undefined &&
        !report.isClaimed &&
        report.recordedFiles === undefined &&
        report.certificates.length === 0
    );
}

function advice(
    { machines }: Described,
    { name, machineName = name, role }: DescribedMachine,
    hasQuorum: boolean,
): string {
    const restore =
        "set restoreFrom, which resets all machines and loses what was written after the snapshot (docs/tasks/backup-and-restore.md)";
    if (!hasQuorum) {
        return `etcd has lost its quorum, so replacing machines cannot help; copy a snapshot to this computer and ${restore}`;
    }
    return role === "control-plane" && machines.filter((each) => each.role === role).length === 1
        ? `the only control plane cannot be replaced; take a snapshot with npm run backup and ${restore}`
        : `add ${machineName} to the "replace" list and run npm start to set the machine up again; its previous data is not restored`;
}
