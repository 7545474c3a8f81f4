import assert from "node:assert/strict";
import type { Status } from "../../../cli/commands/status/status";
import type { LocalCluster } from "./cluster";
import { waitFor } from "./command";

/** A running cluster, created by this program or by the component in a user's program. */
export type Operated = Pick<LocalCluster, "cli" | "onMachine">;

/** A way to break a cluster, and how `status` reports it. */
export interface Damage {
    /** Bash, in which `k` is kubectl for kube-system and `etcd` is etcdctl. */
    readonly script: string;
    /** @default "control-plane-1" */
    readonly on?: string;
    /** Matches "subject: what". */
    readonly finding: RegExp;
}

const shortcuts = `k() { kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /tmp/kube --namespace kube-system "$@"; }
etcd() { env $(cat /usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf) etcdctl "$@"; }`;

export function shell(cluster: Operated, script: string, on = "control-plane-1"): Promise<string> {
    return cluster.onMachine(on, `${shortcuts}\n${script}`);
}

/** Causes the damage, waits until `status` reports all of it, and returns those findings. */
export async function inflict(cluster: Operated, damages: readonly Damage[]): Promise<Status["findings"]> {
    for (const { script, on } of damages) {
        await shell(cluster, script, on);
    }
    return waitFor("status to name all damage", 120, async () => {
        const { findings } = await statusNow(cluster);
        return damages.map(
            ({ finding }) =>
                findings.find(({ subject, what }) => finding.test(`${subject}: ${what}`)) ??
                assert.fail(`${String(finding)} is not among ${JSON.stringify(findings)}`),
        );
    });
}

/** Causes the damage, and runs the commands that `status` prints for it. The cluster must then be as before. */
export async function assertAdviceWorks(cluster: Operated, damages: readonly Damage[]): Promise<void> {
    const findings = await inflict(cluster, damages);
    for (const { subject, repair } of findings) {
        const [, kubectl] = /(?:npm run|pulumi-kubeadm) kubectl (?:-- )?([^;,]+)/.exec(repair) ?? [];
        const [, onSubject] = /\brun (?!journalctl)([^;]+) on the machine$/.exec(repair) ?? [];
        const [, machine = subject, command = onSubject] = /\brun this on (\S+): (.+)$/.exec(repair) ?? [];
        if (kubectl !== undefined) {
            await cluster.cli(["kubectl", ...kubectl.split(" ")]).succeeds();
        } else if (command !== undefined) {
            await cluster.onMachine(machine, command);
        }
    }
    if (findings.some(({ repair }) => /(npm run|pulumi-kubeadm) repair/.test(repair))) {
        await cluster.cli(["repair", "--yes"]).succeeds();
        assert.match(await cluster.cli(["review"]).succeeds(), /: nothing changes\n/);
    }
    await hasNoFindings(cluster);
}

export async function hasNoFindings(cluster: Operated): Promise<void> {
    await waitFor("a status without findings", 180, async () => {
        assert.equal(JSON.stringify(withoutUsualNotes((await statusNow(cluster)).findings)), "[]");
        return true;
    });
}

/** Drops the notes that depend on this computer's disk, on an offline build or on the cluster's age. */
export function withoutUsualNotes(findings: Status["findings"]): Status["findings"] {
    return findings.filter(
        ({ severity, what }) =>
            severity !== "note" || !/^(the file system|some images differ|outdated software)/.test(what),
    );
}

export async function statusNow(cluster: Operated, ...flags: string[]): Promise<Status> {
    return JSON.parse((await cluster.cli(["status", "--json", ...flags]).finished).stdout) as Status;
}
