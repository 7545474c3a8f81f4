import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { previousRelease, programOf } from "../../../support/earlierRelease";
import { metricsSeconds } from "../../support/autoscaler";
import { change, isSettled, underTraffic } from "../../support/change";
import { startDocker } from "../../support/cluster";
import { controlPlanes } from "../../support/clusters";
import { lines, run, waitFor } from "../../support/command";
import { cluster } from "../../support/dayTwoCluster";
import { isAt, killedAt } from "../../support/interrupted";

const from = "1.36.4";
const to = defaultKubernetes;
const workers = ["worker-1", "worker-2", "worker-3"];

// This scenario creates the shared cluster, so it comes first.
describe(`a running cluster of commit ${previousRelease}, whose workers have their own steps`, () => {
    before(async function () {
        const folder = programOf(previousRelease, this);
        await startDocker();
        cluster.configure({ kubernetesVersion: from, workerNodes: workers.length });
        await cluster.upWith(folder);
        rmSync(folder, { recursive: true });
        await runPodOnEachWorker();
    });

    it("migrates without evicting a pod, although the engine is killed in the rollout", async () => {
        const before = await list("nodes,pods", "{.metadata.uid}");

        await underTraffic(cluster.api, 5, async () => {
            const update = cluster.start();
            await isAt(update, ["rollout worker-2", 0]);
            // Kill only the engine: the rollout must stop by itself, or the next one could not take the lock.
            process.kill(cluster.enginePid() ?? assert.fail((await update.finished).output), "SIGKILL");
            await update.fails();
            const next = cluster.start();
            await next.succeeds();
            assert.deepEqual(next.events.rolledOut(), ["worker-2", "worker-3"]);
        });

        assert.deepEqual(await list("nodes,pods", "{.metadata.uid}"), before);
        await isSettled(cluster);
    });

    it("is upgraded, which drains each worker and leaves none cordoned", async () => {
        const machines = [...controlPlanes, ...workers];

        await change(cluster, { kubernetesVersion: to }, { machines, clusterSteps: ["kubectl", "upgrade-gate"] });

        assert.deepEqual(
            await list("nodes", "{.status.nodeInfo.kubeletVersion}{.spec.unschedulable}"),
            machines.map(() => `v${to}`),
        );
        assert.equal(await cluster.kubectl(["get", "pods", "--output", "name"]), "");
    });

    it("has kubelet certificates that metrics-server accepts", async () => {
        for (const worker of workers) {
            await waitFor(`metrics of ${worker}`, metricsSeconds, () => cluster.kubectl(["top", "node", worker]));
        }
    });

    it("reports a worker that died in an interrupted change, when that change is reverted", async () => {
        const flags = { kubeletExtraArgs: { "max-pods": "77" } };
        cluster.configure({ nodes: { "worker-1": flags, "worker-3": flags } });
        await killedAt(cluster, ["rollout worker-3", 0]);
        await run("docker", ["kill", cluster.container("worker-3")]);
        assert.match(await cluster.process("worker-1", "kubelet"), /max-pods=77/);
        cluster.configure({ nodes: undefined });

        assert.match(await cluster.start().fails(), /failed: worker-3/);
    });

    it("replaces the dead worker, and finishes the revert", async () => {
        cluster.configure({ replace: ["worker-3"] });

        await cluster.start().succeeds();

        assert.doesNotMatch(await cluster.process("worker-1", "kubelet"), /max-pods/);
        assert.deepEqual(await cluster.readyNodes(), [...controlPlanes, ...workers]);
        await isSettled(cluster);
    });
});

async function list(kinds: string, fields: string): Promise<string[]> {
    return lines(await cluster.kubectl(["get", kinds, "--output", `jsonpath={range .items[*]}${fields}{"\\n"}{end}`]));
}

/** These pods have no controller, so they are not recreated after an eviction. */
async function runPodOnEachWorker(): Promise<void> {
    const image = await cluster.imageWithShell();
    const containers = [{ name: "sleep", image, command: ["/bin/busybox", "sleep", "86400"] }];
    const items = workers.map((nodeName) => ({
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: nodeName },
        spec: { nodeName, terminationGracePeriodSeconds: 0, containers },
    }));
    await cluster.kubectl(["apply", "--filename", "-"], { apiVersion: "v1", kind: "List", items });
    await cluster.kubectl(["wait", "pods", "--all", "--for=condition=Ready", "--timeout=120s"]);
}
