/** The estimated cost of setup tasks, on 2 CPUs and at 50 Mbit/s. */
export interface Cost {
    readonly seconds: number;
    readonly downloadMegabytes: number;
    readonly diskMegabytes: number;
}

type Row = readonly [seconds: number, downloadMegabytes: number, diskMegabytes: number];

const costs = new Map<string, Row>([
    // Tasks that build software from source, in offline mode. Their times add up to those in
    // docs/contributing/benchmarks.md.
    ["pulumi", [330, 350, 3500]],
    ["language-nodejs", [40, 20, 300]],
    ["providers", [120, 120, 1700]],
    ["command", [35, 20, 300]],
    ["kubernetes", [865, 150, 5000]],
    ["etcd", [40, 20, 500]],
    ["coredns", [150, 100, 1500]],
    ["containerd", [75, 30, 700]],
    ["runc", [20, 5, 100]],
    ["cni-plugins", [10, 5, 100]],
    ["cni-flannel", [1, 5, 50]],
    ["flannel", [95, 60, 800]],
    ["pulumi-kubernetes", [150, 45, 600]],
    ["conformance", [240, 10, 1500]],
    ["traefik", [20, 90, 900]],
    ["helm", [5, 15, 150]],
    ["helm-4.2.4", [120, 30, 700]],
    ["local-path", [15, 5, 200]],
    ["busybox", [10, 10, 10]],
    ["metallb", [100, 20, 700]],
    ["base", [30, 10, 30]],
    ["images", [30, 0, 500]],
    ["archives", [20, 0, 300]],
    ["shared", [20, 0, 300]],
    // Downloads. Each row is [seconds, MB downloaded, MB on disk].
    ["download-pulumi", [45, 250, 900]],
    ["download-kubeadm", [12, 70, 70]],
    ["download-kubelet", [10, 60, 60]],
    ["download-kubectl", [10, 60, 60]],
    ["download-containerd", [6, 35, 35]],
    ["download-runc", [2, 12, 12]],
    ["download-cni", [9, 55, 55]],
    ["download-etcd", [4, 25, 25]],
    ["download-helm", [4, 20, 20]],
    ["download-addon", [1, 1, 1]],
    ["pull-traefik", [12, 55, 400]],
    ["pull", [5, 20, 60]],
    // Creating a local cluster. As above, each row is [seconds, MB downloaded, MB on disk].
    ["machine", [35, 90, 400]], // Builds the Docker image that the machines run.
    ["store", [18, 0, 1200]], // Fills the containerd image store that the machines share.
    ["cluster", [90, 0, 1500]], // Runs the first `pulumi up`.
]);

/**
 * Adds up the time, download size and disk space of the tasks in `work`. A task is a key of `costs`, optionally with a
 * version, as in "kubernetes-1.37.1".
 */
export function costOf(work: readonly string[]): Cost {
    const rows = work.map((task) => rowOf(task.replace(/:.*/, "")));
    const sum = (column: 0 | 1 | 2): number => rows.reduce((total, row) => total + row[column], 0);
    return { seconds: sum(0), downloadMegabytes: sum(1), diskMegabytes: sum(2) };
}

function rowOf(task: string): Row {
    return costs.get(task) ?? (task.includes("-") ? rowOf(task.slice(0, task.lastIndexOf("-"))) : [5, 0, 0]);
}
