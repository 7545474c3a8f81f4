import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { partsOf } from "../../../../base/software";
import { change, isSettled, underTraffic } from "../../support/change";
import { controlPlanes, localCluster } from "../../support/clusters";
import { lines, run } from "../../support/command";
import { allMembersVote } from "../../support/externalEtcd";
import { killedAt } from "../../support/interrupted";

const cluster = localCluster("e2e-etcd-size", 249, {
    kubernetesVersion: "1.36.4",
    etcd: "external",
    etcdNodes: 1,
    controlPlaneNodes: 3,
    workerNodes: 0,
});

describe("the size and version of external etcd", () => {
    before(() => cluster.isStarted());

    it("scales from 1 to 5 in one update", async () => {
        await resize(5);

        await isOf(5);
    });

    it("scales from 5 to 3 when one of the removed members is dead", async () => {
        await run("docker", ["kill", cluster.container("etcd-5")]);

        await resize(3, 5);

        await isOf(3);
    });

    it("is upgraded together with Kubernetes", async () => {
        const clusterSteps = ["dns", "etcd-etcdctl", "kubectl", "upgrade-gate"];
        const machines = [...controlPlanes, ...names(3)];

        await change(cluster, { kubernetesVersion: defaultKubernetes }, { machines, clusterSteps });

        await isOf(3);
        for (const member of names(3)) {
            const [running] = lines(await cluster.onMachine(member, '"/proc/$(pidof etcd)/exe" --version'));
            assert.equal(running, `etcd Version: ${partsOf(defaultKubernetes).etcdRelease}`, member);
        }
    });

    it("scales from 3 to 5 and back, although the engine is killed in each update", async () => {
        await underTraffic(cluster.api, 5, async () => {
            cluster.configure({ etcdNodes: 5 });
            await killedAt(cluster, ["create etcd-4-join", 1000]);
            await cluster.start().succeeds();
            await isOf(5);

            cluster.configure({ etcdNodes: 3 });
            await killedAt(cluster, ["delete etcd-4-admit", 500]);
            await cluster.start().succeeds();
        });

        await isSettled(cluster);
        await isOf(3);
    });

    it("scales from 3 to 1", async () => {
        await resize(1, 3);

        await isOf(1);
    });
});

/** Expects steps on every control plane and every member, including added and removed ones. */
async function resize(to: number, most = to): Promise<void> {
    const expected = { machines: [...controlPlanes, ...names(most)], clusterSteps: ["upgrade-gate"] };
    await change(cluster, { etcdNodes: to }, expected);
}

/** Asserts that etcd has this many members, and that each API server and kubeadm-config list exactly those. */
async function isOf(size: number): Promise<void> {
    await allMembersVote(cluster, names(size));
    const urls = names(size).map((name) => `https://172.31.249.3${name.slice(-1)}:2379`);
    for (const node of controlPlanes) {
        const flag = "sed -n 's/.*--etcd-servers=//p' /etc/kubernetes/manifests/kube-apiserver.yaml";
        assert.deepEqual(lines(await cluster.onMachine(node, flag)), [urls.join(",")], node);
    }
    const template = "jsonpath={.data.ClusterConfiguration}";
    const noted = await cluster.kubectl(["-n", "kube-system", "get", "cm", "kubeadm-config", "--output", template]);
    // kubeadm lists the endpoints once per protocol.
    assert.deepEqual([...new Set(noted.match(/https:\S+:2379/g))], urls);
}

function names(size: number): string[] {
    return Array.from({ length: size }, (_, index) => `etcd-${index + 1}`);
}
