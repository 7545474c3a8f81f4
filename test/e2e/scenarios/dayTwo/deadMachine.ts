import assert from "node:assert/strict";
import { lengthOf } from "../../../support/spans";
import type { LocalCluster } from "../../support/cluster";
import { controlPlanes, localCluster } from "../../support/clusters";
import { pause, run, waitFor } from "../../support/command";
import { killCount } from "../../support/kills";
import { Ledger } from "../../support/ledger";
import { addressIsTaken, holderOfAddress } from "../../support/loadBalancers";
import { statusOf } from "../../support/status";
import { answeredWithin, Traffic } from "../../support/traffic";
import { now, type Use, uses, Workload } from "../../support/workload";

const longestGapSeconds = 3;
/** kube-proxy writes its rules once a second at most. */
const afterKnownSeconds = 2;
const columns = ["api", ...uses] as const;

interface Loss {
    readonly all: number;
    readonly failed: number;
    readonly gapSeconds: number;
}

/** The impact of one kill. */
interface Kill extends Record<"api" | Use, Loss> {
    /** Time until no Service routed to the node or, if the machine is not a node, until the API address responded. */
    readonly knownSeconds: number;
    /** Time until the start of the last failed in-cluster call. */
    readonly missedSeconds: number;
}

describe("a machine that dies", () => {
    const rows = [`Dies | Kills | ${columns.join(" | ")} | Noticed after | Calls fail beyond that`];
    const stacked = localCluster("e2e-dead", 216, { controlPlaneNodes: 3, workerNodes: 2, localLoadBalancers: 2 });
    const external = localCluster("e2e-dead-etcd", 217, { etcd: "external", controlPlaneNodes: 1, workerNodes: 2 });

    after(() => {
        console.log(rows.map((row) => `      | ${row} |`).join("\n"));
    });

    describe("with stacked etcd", () => {
        after(() => stacked.stop());

        it("is not confused with an API server that stalls for 4 s", async () => {
            await stacked.isStarted();
            const downs = () =>
                stacked.onMachine("load-balancer", "journalctl --unit haproxy | grep --count 'is DOWN'");
            const before = await downs();

            await stacked.onMachine(
                "control-plane-2",
                "pkill -STOP kube-apiserver; sleep 4; pkill -CONT kube-apiserver",
            );

            assert.equal(await downs(), before);
        });

        isSurvived("the load balancer with the address", stacked, () => holderOfAddress(stacked));
        isSurvived("each control plane in turn", stacked, (kill) => controlPlanes[kill % 3] ?? "");
        isSurvived("a worker", stacked, () => "worker-1");
    });

    describe("with external etcd", () => {
        after(() => external.stop());

        isSurvived("each member of external etcd in turn", external, (kill) => `etcd-${(kill % 3) + 1}`);
    });

    function isSurvived(kind: string, cluster: LocalCluster, choose: (kill: number) => string | Promise<string>): void {
        describe(kind, () => {
            const all: Kill[] = [];
            before(() => cluster.isStarted());
            after(() => rows.push(`${kind} | ${rowOf(all)}`));

            for (let kill = 0; kill < killCount; kill++) {
                it(`causes no failed calls once its death is detected, ${kill + 1} of ${killCount}`, async () => {
                    const cost = await costOfKill(cluster, await choose(kill));
                    all.push(cost);
                    console.log(`      ${rowOf([cost])}`);

                    assert.ok(cost.api.gapSeconds < longestGapSeconds, rowOf([cost]));
                    assert.equal(cost.dns.failed, 0);
                    assert.ok(cost.missedSeconds < cost.knownSeconds + afterKnownSeconds, rowOf([cost]));
                });
            }
        });
    }
});

/** Kills a machine under traffic, and starts it again. */
async function costOfKill(cluster: LocalCluster, machine: string): Promise<Kill> {
    const nodes = await cluster.readyNodes();
    const workload = await Workload.start(cluster, nodes);
    // Without keep-alive, the handshakes of queued calls saturate two cores for seconds when the API returns.
    const [traffic, ledger] = await Promise.all([Traffic.start(cluster.api.keptAlive()), Ledger.start(cluster.api)]);
    await pause(2000);
    await run("docker", ["kill", cluster.container(machine)]);
    const killed = now();
    const known = await (nodes.includes(machine) ? workload.leaves(machine) : addressIsTaken(cluster).then(now));
    // Longer than all timeouts; etcd clients take longest to drop a dead member.
    await pause(machine.startsWith("etcd") ? 45_000 : 8000);
    const { reads, writes } = await traffic.stop();
    console.log(`      ${machine}: ${answeredWithin(Infinity, { reads, writes })}`);
    const calls = await workload.stop(nodes.filter((node) => node !== machine));
    await startAgain(cluster, machine);
    await ledger.stop();

    const lossOf = (use: Use): Loss => ({ ...calls[use], gapSeconds: lengthOf(calls[use].longestGap) / 1000 });
    return {
        api: {
            all: reads.calls + writes.calls,
            failed: reads.failed + writes.failed,
            gapSeconds: Math.max(reads.longestGapSeconds, writes.longestGapSeconds),
        },
        dns: lossOf("dns"),
        service: lossOf("service"),
        nodePort: lossOf("nodePort"),
        knownSeconds: (known - killed) / 1000,
        missedSeconds: (Math.max(killed, ...uses.map((use) => calls[use].lastFailure ?? 0)) - killed) / 1000,
    };
}

/** Also waits for the node's CoreDNS: until then the node queries all others, including the next one to be killed. */
async function startAgain(cluster: LocalCluster, machine: string): Promise<void> {
    await run("docker", ["start", cluster.container(machine)]);
    await cluster.kubectl(["rollout", "status", "--namespace=kube-system", "daemonset/node-dns", "--timeout=300s"]);
    await waitFor("a healthy cluster", 300, async () => {
        await pause(4000);
        return (await statusOf(cluster)).exitCode === 0 ? true : undefined;
    });
}

/** A table row: failed and total calls, and the maximum of each duration. */
function rowOf(all: readonly Kill[]): string {
    const worst = (seconds: (kill: Kill) => number): string => `${Math.max(0, ...all.map(seconds)).toFixed(1)} s`;
    const cells = columns.map((column) => {
        const sum = (field: "all" | "failed"): number => all.reduce((total, kill) => total + kill[column][field], 0);
        return `${sum("failed")} of ${sum("all")}, ${worst((kill) => kill[column].gapSeconds)}`;
    });
    const beyond = worst(({ missedSeconds, knownSeconds }) => missedSeconds - knownSeconds);
    return [all.length, ...cells, worst(({ knownSeconds }) => knownSeconds), beyond].join(" | ");
}
