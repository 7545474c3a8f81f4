import type { Role } from "../components/machine/machine";
import { Script } from "../components/machine/script";
import { messageOf } from "../config/values/readers";
import type { DescribedMachine } from "./described";
import type { Learnt } from "./learnt";
import { type MachineReport, parseReport } from "./report";
import { type Ended, runAsRoot } from "./ssh";

const inspect = new Script("status/inspect.sh", "drift.sh", "api-server.sh", "component-health.sh", "keepalived.sh");

/** Longest that a machine may take to report. */
const reportSeconds = 20;

/** The services that make a machine what it is. */
const servicesOf: Readonly<Record<Role, readonly string[]>> = {
    "control-plane": ["kubelet", "containerd"],
    worker: ["kubelet", "containerd"],
    etcd: ["etcd"],
    "load-balancer": ["haproxy"],
    // It answers over SSH, or gives no report.
    bastion: [],
};

/** What a machine reports of itself, over one connection. */
export async function askMachine(machine: DescribedMachine): Promise<Learnt<MachineReport>> {
    const input = inspect.render({ NODE: machine.name, SERVICES: servicesOf[machine.role] });
    return reportFrom(await runAsRoot(machine, { command: "bash -s -- inspect", input, limitSeconds: reportSeconds }));
}

/** The report in what ssh printed, or the reason that there is none. */
export function reportFrom({ code, stdout, stderr }: Ended): Learnt<MachineReport> {
    if (code !== 0) {
        const seen = /^ *seen: *(.*)$/m.exec(stderr)?.[1];
        const last = stderr.trim().split("\n").at(-1) ?? "";
        const late = code === null || code === 124 || code === 137;
        return { problem: late ? `no report within ${reportSeconds} s` : (seen ?? (last || `ssh ended with ${code}`)) };
    }
    try {
        return { value: parseReport(stdout) };
    } catch (error) {
        return { problem: messageOf(error) };
    }
}
