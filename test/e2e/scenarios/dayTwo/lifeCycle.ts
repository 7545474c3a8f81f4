import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { previousRelease, programOf } from "../../../support/earlierRelease";
import { isSettled } from "../../support/change";
import { hardeningHolds } from "../../support/hardening";
import { isClear } from "../../support/hostSettings";
import { HostsCluster } from "../../support/hostsCluster";
import { dataOf, restore, write } from "../../support/restores";

const from = "1.36.4";
const to = defaultKubernetes;

describe("the life cycle of a hardened single-node cluster on platform hosts", () => {
    const site = new HostsCluster("e2e-life", 241, ["load-balancer", "control-plane-1"]);
    const { cluster } = site;
    const get = (path: string, ...what: string[]): Promise<string> =>
        cluster.kubectl(["get", ...what, "--all-namespaces", "--output", `jsonpath={.items[*].${path}}`]);
    /** A drain evicts this pod, so its uid shows whether the node was drained. */
    const evictablePod = (): Promise<string> =>
        get("metadata.uid", "pods", "--selector=k8s-app=pulumi-kubeadm-metrics-server");
    let earlier = "";
    let backup: string;

    before(async function () {
        earlier = programOf(previousRelease, this);
        await site.start({ controlPlaneNodes: 1, workerNodes: 0, hardened: true, kubernetesVersion: from });
    });

    after(async () => {
        await site.stop();
        rmSync(earlier, { recursive: true, force: true });
    });

    it("is created with the previous release", async () => {
        await cluster.upWith(earlier);

        await write(cluster, "before");
        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1"]);
    });

    it("migrates to this release without a drain, and without an upgrade although no version is set", async () => {
        const pod = await evictablePod();
        cluster.configure({ kubernetesVersion: undefined, deletionProtection: true });

        await cluster.start().succeeds();

        assert.notEqual(pod, "");
        assert.equal(await evictablePod(), pod);
        assert.equal(await get("status.nodeInfo.kubeletVersion", "nodes"), `v${from}`);
    });

    it("is upgraded", async () => {
        const pod = await evictablePod();
        cluster.configure({ kubernetesVersion: to });

        await cluster.start().succeeds();

        assert.notEqual(await evictablePod(), pod);
        assert.equal(await get("status.nodeInfo.kubeletVersion", "nodes"), `v${to}`);
        assert.equal(await get("data.serial", "configmaps"), "2");
    });

    it("is backed up, and not restored while it runs", async () => {
        backup = await cluster.backup();
        await write(cluster, "after");
        cluster.configure({ restoreFrom: backup });

        assert.match(await cluster.start().fails(), /deletionProtection: the cluster e2e-life is running/);
    });

    it("loses its only control plane, and is restored with the same kubeconfig", async () => {
        const { api } = cluster;
        await site.reinstall("control-plane-1");

        await restore(cluster, backup);

        assert.deepEqual(await dataOf(api), ["before"]);
        await isSettled(cluster);
    });

    it("runs workloads", async () => {
        await cluster.kubectl(["rollout", "status", "--namespace=kube-system", "deployment/coredns", "--timeout=120s"]);

        const places = await get("spec.nodeName", "pods", "--selector", "k8s-app=kube-dns");

        assert.deepEqual(new Set(places.split(" ")), new Set(["control-plane-1"]));
    });

    it("encrypts Secrets, audits who created them, and refuses privileged pods", () => hardeningHolds(cluster));

    it("is destroyed only after its protection is turned off", async () => {
        await assert.rejects(cluster.stop(), /deletionProtection/);
        cluster.configure({ deletionProtection: false });
        await cluster.start().succeeds();

        await cluster.stop();

        await isClear({ on: (_, script) => cluster.onMachine("control-plane-1", script) }, 0);
    });
});
