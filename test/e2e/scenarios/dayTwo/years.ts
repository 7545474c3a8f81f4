import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { shortenCertificate } from "../../support/certificates";
import { addonsAreRolledOut, change, isSettled, losesNoRequest, underTraffic } from "../../support/change";
import { controlPlanes, localCluster } from "../../support/clusters";
import { pause, run } from "../../support/command";
import { allMembersVote, members } from "../../support/externalEtcd";
import { killedAt } from "../../support/interrupted";
import { isHealthyWith, statusOf, wrong } from "../../support/status";
import { dataOf, lose, restore, write } from "../../support/restores";
import { cluster } from "../../support/upgradeCluster";
import { Workload } from "../../support/workload";

const from = "1.36.4";
const to = defaultKubernetes;
const nodes = [...controlPlanes, "worker-1", "worker-2"];

const externalEtcd = localCluster("e2e-years-etcd", 252, {
    etcd: "external",
    etcdNodes: 3,
    controlPlaneNodes: 1,
    workerNodes: 0,
});

const years = Array.from({ length: Number(process.env["E2E_YEARS"] ?? "1") }, (_, index) => index + 1);

describe("external etcd", () => {
    before(() => externalEtcd.isStarted());

    after(() => externalEtcd.stop());

    // The scenario `externalEtcd` covers a single replacement.
    for (const year of years.length > 1 ? years : []) {
        const member = inTurn(members, year);

        it(`replaces ${member}, whose machine is dead, in year ${year}`, async () => {
            await run("docker", ["kill", externalEtcd.container(member)]);

            await change(externalEtcd, { replace: [member] }, { machines: [member] });

            await allMembersVote(externalEtcd);
        });
    }
});

for (const year of years) {
    describe(`a cluster in year ${year}`, function () {
        this.timeout(1_800_000);
        const [replaced, renewed] = [inTurn(controlPlanes, year), inTurn(controlPlanes, year + 1)];
        const kept = nodes.filter((node) => node !== replaced && node !== "worker-2");
        let snapshot = "";

        before(() => cluster.ensure({ kubernetesVersion: from }));

        it("restarts CoreDNS while it answers clients that reuse their source ports", async () => {
            await addonsAreRolledOut(cluster);
            const workload = await Workload.start(cluster, nodes, 16);

            await cluster.kubectl(["rollout", "restart", "--namespace=kube-system", "deploy/coredns", "ds/node-dns"]);
            await addonsAreRolledOut(cluster);
            // The last old pod exits 5 s after the rollout.
            await pause(9000);

            const { dns } = await workload.stop(nodes);
            await workload.remove();
            console.log(`      dns: ${dns.failed} of ${dns.all} failed`);
            // A lookup is lost if it is in flight when kube-proxy deletes its conntrack entry. Without a timely
            // deletion, each of the seven old pods loses several.
            assert.ok(dns.all > 100 && dns.failed <= 2, dns.firstFailures.join("; "));
        });

        it("resumes an update whose engine was killed while removing a worker", async () => {
            await losesNoRequest(cluster, kept, () =>
                underTraffic(cluster.api, 5, async () => {
                    cluster.configure({ workerNodes: 1, replace: undefined });
                    await killedAt(cluster, ["delete worker-2-admit", 500]);
                    await cluster.start().succeeds();
                }),
            );

            await isSettled(cluster);
            assert.deepEqual(await cluster.readyNodes(), [...controlPlanes, "worker-1"]);
        });

        it("adds a worker and labels another, as the review predicts", async () => {
            const settings = { workerNodes: 2, nodes: { "worker-1": { labels: { year: `year-${year}` } } } };
            const expected = { machines: ["worker-1", "worker-2"], clusterSteps: ["declare"] };

            await change(cluster, settings, { ...expected, isReviewed: true, workloadOn: kept });

            assert.deepEqual(await cluster.readyNodes(), nodes);
        });

        it(`replaces ${replaced} and worker-2, as the review predicts`, async () => {
            const machines = [replaced, "worker-2"];

            await change(cluster, { replace: machines }, { machines, isReviewed: true, workloadOn: kept });

            await isHealthyWith(cluster, controlPlanes);
        });

        it("reports a certificate that expires soon in `status`", async () => {
            await shortenCertificate(cluster, renewed, 21);

            const status = await statusOf(cluster);

            assert.equal(status.exitCode, 1);
            assert.match(
                wrong(status).join("\n"),
                new RegExp(`^${renewed}: \\S*/apiserver.crt expires in 20 days, on \\S+$`),
            );
        });

        it("applies a changed API server flag, and renews that certificate", async () => {
            const flag = `${500 + year}`;
            const settings = { apiServerExtraArgs: { "max-requests-inflight": flag } };

            await change(cluster, settings, { machines: controlPlanes, workloadOn: kept });

            for (const machine of controlPlanes) {
                const flags = await cluster.process(machine, "kube-apiserver");
                assert.ok(flags.includes(`--max-requests-inflight=${flag}\n`), machine);
            }
            await isHealthyWith(cluster, controlPlanes);
        });

        it("is backed up", async () => {
            await write(cluster, `year-${year}`);

            snapshot = await cluster.backup();

            await write(cluster, "lost");
        });

        it(`is upgraded from ${from} to ${to}`, async () => {
            const expected = { machines: nodes, clusterSteps: ["kubectl", "upgrade-gate"] };

            // The workload is a DaemonSet, so it keeps running on drained nodes.
            await change(cluster, { kubernetesVersion: to }, { ...expected, workloadOn: nodes });

            await isHealthyWith(cluster, controlPlanes);
        });

        it("loses all machines, and is restored from its snapshot on new ones", async () => {
            await lose(cluster, ...(await cluster.machines()));

            cluster.configure({ kubernetesVersion: from });
            await restore(cluster, snapshot);

            await isSettled(cluster);
            await isHealthyWith(cluster, controlPlanes);
            const data = await dataOf(cluster.api);
            assert.deepEqual([data.includes(`year-${year}`), data.includes("lost")], [true, false]);
        });
    });
}

/** Picks a name round-robin by year. */
function inTurn(names: readonly string[], year: number): string {
    return names[(year - 1) % names.length] ?? "";
}
