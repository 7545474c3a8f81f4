import { type DescribedMachine, isInFront } from "../../stack/described";
import { type Finding, sectionOf } from "../finding";
import { reinstall, repairedBy } from "../fix";
import type { MachineReport } from "../report";
import { reportOf, type Observation } from "../observation";
import type { Rule } from "./rule";

/** Reports unreachable machines, failed checks, stopped or outdated services, and pending reboots. */
export const machineRule: Rule = (described, seen) =>
    described.machines.flatMap((machine) => {
        const report = reportOf(seen, machine.name);
        return report === undefined
            ? [unreachable(machine, seen)]
            : [...failedChecks(machine, report), ...services(machine, report), ...reboot(machine, report)];
    });

/** For each role, a warning about the data that is lost if an unreachable machine is replaced. */
const loss: Readonly<Record<DescribedMachine["role"], string>> = {
    "control-plane": "; replacing the machine deletes the etcd snapshots on its disk and may destroy its local volumes",
    worker: "; replacing the machine may destroy its local volumes",
    etcd: "; replacing the machine deletes the etcd snapshots on its disk",
    "load-balancer": "",
    bastion: "",
};

function unreachable({ name, machineName = name, role }: DescribedMachine, seen: Observation): Finding {
    const result = seen.machines.get(name);
    const lost =
        role === "bastion"
            ? ""
            : `; if the machine is lost, either add ${machineName} to the "replace" list or change its address in the "hosts" key. Then run npm start${loss[role]}`;
    return {
        severity: "unknown",
        section: sectionOf(role),
        subject: name,
        what: `SSH check failed: ${result !== undefined && "problem" in result ? result.problem : "the machine was not queried"}`,
        repair: `check that the machine is running and reachable; the stack output sshCommands shows how to log in${lost}`,
    };
}

function failedChecks({ name, role }: DescribedMachine, { problems }: MachineReport): Finding[] {
    return problems.map((problem) => ({
        severity: "unknown",
        section: sectionOf(role),
        subject: name,
        what: problem,
        repair: "check this service with systemctl status and journalctl on the machine",
    }));
}

function services(machine: DescribedMachine, report: MachineReport): Finding[] {
    const { name, role, version } = machine;
    return report.services.flatMap((service): Finding[] => {
        const { state, running, installed } = service;
        const finding = { severity: "wrong", section: sectionOf(role), subject: name } as const;
        const start = [{ kind: "machine", machine: name, action: "start", target: service.name }] as const;
        if (state !== "active") {
            const advice = `for the cause, run journalctl -u ${service.name} on the machine`;
            return [{ ...finding, what: `${service.name} is not running (${state})`, ...repairedBy(start, advice) }];
        }
        if (installed !== "" && running !== "" && installed !== running) {
            return [
                {
                    ...finding,
                    what: `${service.name} ${running} is running, but ${installed} is installed`,
                    ...(service.name === "kubelet" && running === version
                        ? repairedBy(reinstall(machine, "kubelet"))
                        : { repair: `run systemctl restart ${service.name} on the machine` }),
                },
            ];
        }
        const what = `${service.name} is disabled, so it will not start after a reboot`;
        return report.disabledServices?.includes(service.name) ? [{ ...finding, what, ...repairedBy(start) }] : [];
    });
}

function reboot(machine: DescribedMachine, { needsReboot }: MachineReport): Finding[] {
    const repair = isInFront(machine)
        ? "run systemctl reboot on the machine; see docs/tasks/machines.md"
        : "npm run reboot";
    const what = "OS updates require a reboot";
    return needsReboot
        ? [{ severity: "note", section: sectionOf(machine.role), subject: machine.name, what, repair }]
        : [];
}
