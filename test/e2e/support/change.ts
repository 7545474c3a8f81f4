import assert from "node:assert/strict";
import { outOfTurn } from "../../support/turns";
import type { ApiClient } from "./apiClient";
import type { EngineRun, LocalCluster, Settings } from "./cluster";
import { waitFor } from "./command";
import type { EventLog } from "./events";
import { fatesIn, fatesSaid } from "./fates";
import { Ledger } from "./ledger";
import { restarted, restartsSaid, running } from "./restarts";
import { answeredWithin, Traffic } from "./traffic";
import { underWorkload } from "./workload";

export interface Expectations {
    /** The exact set of machines whose steps run. */
    readonly machines: readonly string[];
    /** The cluster-wide steps that run, without the stack name prefix: declare, load-balancer-haproxy. */
    readonly clusterSteps?: readonly string[];
    /** The longest allowed API outage. @default 5 s, which requires three control planes */
    readonly longestGapSeconds?: number;
    /** Control planes or etcd members that are reconfigured or replaced one at a time. */
    readonly inTurn?: readonly string[];
    /** Whether to assert the predictions of `review`. All machines must be running. */
    readonly isReviewed?: boolean;
    /** Nodes on which to run a workload that must lose no request. */
    readonly workloadOn?: readonly string[];
}

/**
 * Edits a stack, runs the update and asserts the guarantees of every change: the preview predicts the steps, only the
 * expected machines are touched, the API stays available and loses no acknowledged write, and a second update is a
 * no-op.
 */
export async function change(cluster: LocalCluster, settings: Settings, expected: Expectations): Promise<void> {
    const { longestGapSeconds = 5, inTurn = [], isReviewed = false, workloadOn } = expected;
    const update = (): Promise<EngineRun> => underTraffic(cluster.api, longestGapSeconds, () => updated(cluster));
    const check = async (): Promise<void> => {
        const predicted = await cluster.predictedSteps();
        const { events } = await (isReviewed ? asReviewed(cluster, update) : update());

        assert.deepEqual(events.operations(), predicted);
        assertTouched(cluster.stack, events, expected);
        assert.deepEqual(outOfTurn(events.steps(), inTurn), []);
        await isSettled(cluster);
    };

    cluster.configure(settings);
    await (workloadOn === undefined ? check() : losesNoRequest(cluster, workloadOn, check));
}

/** Runs an update, and asserts that `review` predicted what happens to each machine, in order, and every restart. */
export async function asReviewed(cluster: LocalCluster, update = () => updated(cluster)): Promise<EngineRun> {
    const { refused, happens } = await cluster.review();
    assert.deepEqual(refused, []);
    const before = await running(cluster);

    const run = await update();

    const after = await running(cluster);
    assert.deepEqual(fatesIn(run.events.steps(), happens, run.events.rolledOut()), fatesSaid(happens));
    assert.deepEqual(restarted(before, after), restartsSaid(happens));
    return run;
}

/** Asserts that no DNS lookup, Service call or NodePort call of a workload on `nodes` fails during an update. */
export async function losesNoRequest(
    cluster: LocalCluster,
    nodes: readonly string[],
    update: () => Promise<unknown>,
): Promise<void> {
    await underWorkload(cluster, nodes, async () => {
        await update();
        await addonsAreRolledOut(cluster);
    });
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

async function updated(cluster: LocalCluster): Promise<EngineRun> {
    const run = cluster.start();
    await run.succeeds();
    return run;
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
