import assert from "node:assert/strict";
import type { ApiClient } from "./apiClient";
import type { LocalCluster, Settings } from "./cluster";
import { waitFor } from "./command";
import type { EventLog } from "./events";
import { Ledger } from "./ledger";
import { answeredWithin, Traffic } from "./traffic";

export interface Expectations {
    /** The exact set of machines whose steps run. */
    readonly machines: readonly string[];
    /** The cluster-wide steps that run, without the stack name prefix: declare, load-balancer-haproxy. */
    readonly clusterSteps?: readonly string[];
    /** The longest allowed API outage. @default 5 s, which requires three control planes */
    readonly longestGapSeconds?: number;
}

/**
 * Edits a stack, runs the update and asserts the guarantees of every change: the preview predicts the steps, only the
 * expected machines are touched, the API stays available and loses no acknowledged write, and a second update is a
 * no-op.
 */
export async function change(cluster: LocalCluster, settings: Settings, expected: Expectations): Promise<void> {
    cluster.configure(settings);
    const predicted = await cluster.predictedSteps();
    const update = await underTraffic(cluster.api, expected.longestGapSeconds ?? 5, async () => {
        const run = cluster.start();
        await run.succeeds();
        return run;
    });

    assert.deepEqual(update.events.operations(), predicted);
    assertTouched(cluster.stack, update.events, expected);
    await isSettled(cluster);
}

/** Like `change`, but replaces the load balancer along with `nodes`, so API availability is not checked. */
export async function changeWithLoadBalancer(cluster: LocalCluster, nodes: readonly string[]): Promise<void> {
    cluster.configure({ replace: ["load-balancer", ...nodes] });
    const predicted = await cluster.predictedSteps();
    const update = cluster.start();
    await update.succeeds();

    assert.deepEqual(update.events.operations(), predicted);
    const ofNodes = [...update.events.work(), ...update.events.rolledOut()].flatMap(
        (step) => /(?:control-plane|worker)-\d+/.exec(step) ?? [],
    );
    assert.deepEqual([...new Set(ofNodes)].sort(), [...nodes].sort());
    await isSettled(cluster);
}

/** Asserts that another update is a no-op. */
export async function isSettled(cluster: LocalCluster): Promise<void> {
    const again = cluster.pulumi("up");
    await again.succeeds();
    assert.deepEqual(again.events.work(), []);
}

/** Waits for the DNS and kube-proxy rollouts, which continue after an update has finished. */
export async function addonsAreRolledOut(cluster: LocalCluster): Promise<void> {
    for (const addon of ["deployment/coredns", "daemonset/node-dns", "daemonset/kube-proxy"]) {
        await cluster.kubectl(["rollout", "status", "--namespace", "kube-system", addon, "--timeout", "300s"]);
    }
}

/** Waits until no API server answers. */
export async function isSilent(cluster: LocalCluster): Promise<void> {
    await waitFor("no API server to answer", 120, () =>
        cluster.kubectl(["get", "--raw", "/readyz"]).then(
            () => undefined,
            () => true,
        ),
    );
}

/** Runs `work` under constant API reads and writes, and asserts that the API stayed available and lost no write. */
export async function underTraffic<T>(api: ApiClient, longestGapSeconds: number, work: () => Promise<T>): Promise<T> {
    const began = Date.now();
    const traffic = await Traffic.start(api);
    const ledger = await Ledger.start(api);
    let answers;
    let result;
    try {
        result = await work();
    } finally {
        answers = await traffic.stop();
        await ledger.stop();
    }
    console.log(`      ${seconds(began)} s; ${answeredWithin(longestGapSeconds, answers)}`);
    return result;
}

function assertTouched(stack: string, events: EventLog, { machines, clusterSteps = [] }: Expectations): void {
    const work = events.work();
    const steps = work.map((step) => step.slice(step.indexOf(" ") + 1));
    const names = [...steps.filter((name) => !name.endsWith("-rollout")), ...events.rolledOut()];
    const ofMachines = names.map(machineOf).filter((machine) => machine !== undefined);
    const ofCluster = names.filter((name) => machineOf(name) === undefined && name !== `${stack}-state-record`);
    // The addons are checked whenever one of them has changed, or a node has joined or left.
    const dns = work.some((step) => /^(?!update|.* etcd-).*-(join|rollout|apply|start|remove)$/.test(step))
        ? ["dns"]
        : [];

    assert.deepEqual([...new Set(ofMachines)].sort(), [...machines].sort());
    assert.deepEqual(
        [...new Set(ofCluster)].sort(),
        [...new Set([...clusterSteps, ...dns])].map((step) => `${stack}-${step}`).sort(),
    );
}

/** Returns the machine that a step belongs to: worker-1 for both machines-worker-1 and worker-1-join. */
function machineOf(step: string): string | undefined {
    return /^(?:machines-)?([a-z-]+-\d+)(?:-[a-z-]+)?$/.exec(step)?.[1];
}

function seconds(since: number): number {
    return Math.round((Date.now() - since) / 1000);
}
