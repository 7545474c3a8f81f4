import type { Role } from "../../components/machine/machine";
import { Script } from "../../components/machine/script";
import { messageOf } from "../../config/values/readers";
import type { DescribedMachine } from "../stack/described";
import type { Result } from "./result";
import { type MachineReport, parseReport, type RequestTimes } from "./report";
import type { Expectations } from "./rules/installation";
import { runAsRoot, type SshResult } from "../stack/ssh";

const inspect = new Script(
    "cli/health/inspect.sh",
    "drift.sh",
    "api-server.sh",
    "component-health.sh",
    "keepalived.sh",
);

/** How long to wait for inspect.sh to finish on a machine. */
const reportSeconds = 20;

/** The systemd services that each role must run. */
const servicesOf: Readonly<Record<Role, readonly string[]>> = {
    "control-plane": ["kubelet", "containerd"],
    worker: ["kubelet", "containerd"],
    etcd: ["etcd"],
    "load-balancer": ["haproxy"],
    // No services are checked on a bastion: it needs only sshd, and the check itself runs over SSH.
    bastion: [],
};

/** Runs inspect.sh on a machine, over one connection. */
export async function askMachine(
    machine: DescribedMachine,
    { files, sysctls }: Expectations = { files: [], sysctls: {} },
): Promise<Result<MachineReport>> {
    const input = inspect.render({
        NODE: machine.name,
        SERVICES: servicesOf[machine.role],
        FILES: files,
        SYSCTLS: Object.keys(sysctls),
    });
    const sent = Date.now();
    const result = await runAsRoot(machine, { command: "bash -s -- inspect", input, limitSeconds: reportSeconds });
    return reportFrom(result, { sent, received: Date.now() });
}

/** Parses a machine's health report from the SSH output, or returns the error. */
export function reportFrom({ code, stdout, stderr }: SshResult, times?: RequestTimes): Result<MachineReport> {
    if (code !== 0) {
        const seen = /^ *seen: *(.*)$/m.exec(stderr)?.[1];
        const last = stderr.trim().split("\n").at(-1) ?? "";
        const isTimeout = code === null || code === 124 || code === 137;
        return {
            problem: isTimeout
                ? `no report within ${reportSeconds} s`
                : (seen ?? (last || `ssh exited with code ${code}`)),
        };
    }
    try {
        return { value: parseReport(stdout, times) };
    } catch (error) {
        return { problem: messageOf(error) };
    }
}
