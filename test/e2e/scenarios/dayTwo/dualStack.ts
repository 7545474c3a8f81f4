import assert from "node:assert/strict";
import { dualStackSubnets } from "../../../support/dualStack";
import { isSettled } from "../../support/change";
import { controlPlanes, localCluster } from "../../support/clusters";
import { assertPodTraffic } from "../../support/podTraffic";
import { isHealthyWith, statusOf, wrong } from "../../support/status";

const cluster = localCluster("e2e-dual-stack", 189, { controlPlaneNodes: 3, workerNodes: 1, ...dualStackSubnets });
const families = ["IPv4", "IPv6"] as const;

describe("a dual-stack cluster", () => {
    after(() => cluster.stop());

    it("carries both families between pods, to Services and to DNS, and enforces NetworkPolicies", async () => {
        await cluster.start().succeeds();

        await assertPodTraffic(cluster, families, { server: "worker-1", client: "control-plane-1" });
        await isSettled(cluster);
    });

    it("has IPv6 forwarding checked by status, and restored by repair", async () => {
        await cluster.onMachine("worker-1", "sysctl net.ipv6.conf.all.forwarding=0");
        assert.match(wrong(await statusOf(cluster)).join(), /worker-1: .*net.ipv6.conf.all.forwarding is 0/);

        await cluster.cli(["repair", "--yes"]).succeeds();

        assert.equal(await cluster.onMachine("worker-1", "sysctl --values net.ipv6.conf.all.forwarding"), "1\n");
    });

    it("carries both families after a control plane and a worker are replaced", async () => {
        cluster.configure({ replace: ["control-plane-1", "worker-1"] });
        await cluster.start().succeeds();

        await assertPodTraffic(cluster, families, { server: "worker-1", client: "control-plane-2" });
        await assertPodTraffic(cluster, families, { server: "control-plane-3", client: "control-plane-1" });
        await isHealthyWith(cluster, controlPlanes);
    });

    it("refuses to turn off IPv6", async () => {
        cluster.configure({ podSubnet: undefined, serviceSubnet: undefined });

        assert.match(await cluster.pulumi("preview").fails(), /dual stack cannot be turned off later/);
    });
});
