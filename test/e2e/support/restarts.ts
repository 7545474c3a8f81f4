import type { Happening } from "../../../cli/review/happenings";
import type { LocalCluster } from "./cluster";

/**
 * Programs whose restarts a review predicts. Excludes the controller manager and the scheduler, which also exit on
 * their own when their API server stops.
 */
const programs = ["kube-apiserver", "etcd", "kubelet", "containerd", "kube-proxy", "haproxy"];

/** The PID of each program, keyed by "name machine-id" so that a replacement machine has a different key. */
export type Running = ReadonlyMap<string, ReadonlyMap<string, string>>;

export async function running(cluster: LocalCluster): Promise<Running> {
    const script = `cat /etc/machine-id
        for program in ${programs.join(" ")}; do echo "$program $(pgrep --newest --exact "$program")"; done`;
    const machines = (await cluster.machines()).map(async (machine): Promise<[string, Map<string, string>]> => {
        const [id = "", ...lines] = (await cluster.onMachine(machine, script)).trim().split("\n");
        const pids = lines.map((line): [string, string] => [line.split(" ")[0] ?? "", line.split(" ")[1] ?? ""]);
        return [`${machine} ${id}`, new Map(pids)];
    });
    return new Map(await Promise.all(machines));
}

/** Sorted "machine program" of each program whose PID changed. Ignores new and replaced machines. */
export function restarted(before: Running, after: Running): string[] {
    return [...after]
        .flatMap(([machine, pids]) =>
            [...pids]
                .filter(([program, pid]) => (before.get(machine)?.get(program) ?? pid) !== pid)
                .map(([program]) => `${machine.split(" ")[0] ?? ""} ${program}`),
        )
        .sort();
}

/** The restarts that a review predicts, in the format of `restarted`. */
export function restartsSaid(happens: readonly Happening[]): string[] {
    const said = happens
        .filter(({ what }) => /\b(restarts?|reloads)\b/.test(what))
        .flatMap(({ nodes, what }) => {
            const named = programs.filter((program) => what.toLowerCase().includes(program));
            return nodes.flatMap((node) => named.map((program) => `${node} ${program}`));
        });
    return [...new Set(said)].sort();
}
