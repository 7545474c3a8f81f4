import type { LocalCluster } from "./cluster";
import { pause, run, waitFor } from "./command";
import { answeredWithin, Traffic } from "./traffic";

const longestGapSeconds = 5;
const deadMilliseconds = 10_000;
/** Starting an API server can take this long on a slow computer that all machines share. */
const backWithinSeconds = 300;

/** Kills a control plane's machine and starts it again. Asserts that the API stays available and that it rejoins. */
export async function survivesCrashOf(cluster: LocalCluster, machine: string): Promise<void> {
    const traffic = await Traffic.start(cluster.api);
    let answers;
    let started;
    try {
        await pause(1000);
        await run("docker", ["kill", cluster.container(machine)]);
        await pause(deadMilliseconds);
        started = Date.now();
        await run("docker", ["start", cluster.container(machine)]);
        await serves(cluster, machine);
        await reports(cluster, machine, started);
    } finally {
        answers = await traffic.stop();
    }
    console.log(`      ${answeredWithin(longestGapSeconds, answers)}; back in ${(Date.now() - started) / 1000} s`);
}

/** Waits until the machine's own API server, and therefore its etcd member, is ready. */
async function serves(cluster: LocalCluster, machine: string): Promise<void> {
    const template = 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}';
    const address = await cluster.kubectl(["get", "node", machine, "--output", template]);
    await waitFor(`the API server of ${machine}`, backWithinSeconds, () =>
        cluster.api.get("/readyz", `https://${address}:6443`),
    );
}

/** Waits until the machine's kubelet has renewed its lease after `since`. */
async function reports(cluster: LocalCluster, machine: string, since: number): Promise<void> {
    const lease = ["get", "lease", machine, "--namespace", "kube-node-lease", "--output", "jsonpath={.spec.renewTime}"];
    await waitFor(`the kubelet of ${machine}`, backWithinSeconds, async () =>
        Date.parse(await cluster.kubectl(lease)) > since ? true : undefined,
    );
}
