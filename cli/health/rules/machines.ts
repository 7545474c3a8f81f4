import { type Described, type DescribedMachine, isInFront } from "../../stack/described";
import { type Finding, sectionOf } from "../finding";
import type { MachineReport, Service } from "../report";
import { reportOf, type Observation } from "../observation";
import type { Rule } from "./rule";

/** Reports unreachable or reinstalled machines, failed checks, stopped or outdated services, and pending reboots. */
export const machineRule: Rule = (described, seen) =>
    described.machines.flatMap((machine) => {
        if (described.claimsMachines && isBlank(seen, machine.name)) {
            return [reinstalled(machine, described, seen)];
        }
        const report = reportOf(seen, machine.name);
        return report === undefined
            ? [unreachable(machine, seen)]
            : [...failedChecks(machine, report), ...services(machine, report), ...reboot(machine, report)];
    });

/** For each role, a warning about the data that is lost if an unreachable machine is replaced. */
const loss: Readonly<Record<DescribedMachine["role"], string>> = {
    "control-plane": "; replacing the machine deletes its etcd snapshots and can lose its local volumes",
    worker: "; replacing the machine can lose its local volumes",
    etcd: "; replacing the machine deletes its etcd snapshots",
    "load-balancer": "",
    bastion: "",
};

/**
 * Whether a machine's OS appears to have been reinstalled: its certificates, its saved checksums and its cluster
 * ownership file are all missing.
 */
function isBlank(seen: Observation, name: string): boolean {
    const report = reportOf(seen, name);
    return (
        report !== undefined &&
        !report.isClaimed &&
        report.recordedFiles === undefined &&
        report.certificates.length === 0
    );
}

function reinstalled(
    { name, machineName = name, role }: DescribedMachine,
    { etcdMembers }: Described,
    seen: Observation,
): Finding {
    const intact = etcdMembers.filter((member) => !isBlank(seen, member));
    return {
        severity: "wrong",
        section: sectionOf(role),
        subject: name,
        what: "the machine was reinstalled or reset: it has neither certificates nor the file that marks it as part of this cluster",
        repair:
            2 * intact.length > etcdMembers.length
                ? `add ${machineName} to the "replace" list and run npm start, which sets it up again; its earlier data is not restored`
                : "etcd has lost its quorum, so replacing machines cannot help; copy a snapshot to this computer and set restoreFrom, " +
                  "which resets all machines and loses what was written after the snapshot (docs/tasks/backup-and-restore.md)",
    };
}

function unreachable({ name, machineName = name, role }: DescribedMachine, seen: Observation): Finding {
    const result = seen.machines.get(name);
    const lost =
        role === "bastion"
            ? ""
            : `; if the machine is lost, add ${machineName} to the "replace" list, or point its entry in the "hosts" key at another machine, and run npm start${loss[role]}`;
    return {
        severity: "unknown",
        section: sectionOf(role),
        subject: name,
        what: `no report over SSH: ${result !== undefined && "problem" in result ? result.problem : "the machine was not queried"}`,
        repair: `check that the machine is running and reachable; the stack output sshCommands shows how to log in${lost}`,
    };
}

function failedChecks({ name, role }: DescribedMachine, { problems }: MachineReport): Finding[] {
    return problems.map((problem) => ({
        severity: "unknown",
        section: sectionOf(role),
        subject: name,
        what: problem,
        repair: "check this service on the machine",
    }));
}

function services({ name, role }: DescribedMachine, report: MachineReport): Finding[] {
    return report.services.flatMap((service) => {
        const { state, running, installed } = service;
        const finding = { severity: "wrong", section: sectionOf(role), subject: name } as const;
        if (state !== "active") {
            return [{ ...finding, what: `${service.name} is not running (${state})`, repair: startAdvice(service) }];
        }
        if (installed !== "" && running !== "" && installed !== running) {
            return [
                {
                    ...finding,
                    what: `${service.name} ${running} is running, but ${installed} is installed`,
                    repair: `systemctl restart ${service.name}, on the machine`,
                },
            ];
        }
        return [];
    });
}

function reboot(machine: DescribedMachine, { needsReboot }: MachineReport): Finding[] {
    const repair = isInFront(machine)
        ? "systemctl reboot, on the machine; see docs/tasks/maintenance.md"
        : "npm run reboot";
    const what = "OS updates require a reboot";
    return needsReboot
        ? [{ severity: "note", section: sectionOf(machine.role), subject: machine.name, what, repair }]
        : [];
}

function startAdvice({ name }: Service): string {
    return `systemctl start ${name}, on the machine; journalctl -u ${name} shows why it stopped`;
}
