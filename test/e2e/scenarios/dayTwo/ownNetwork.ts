import assert from "node:assert/strict";
import { localCluster } from "../../support/clusters";

describe("a cluster whose user brings a CNI that replaces kube-proxy", () => {
    const cluster = localCluster("e2e-network", 253, {
        controlPlaneNodes: 1,
        workerNodes: 1,
        cni: "none",
        kubeProxyMode: "none",
    });

    it("installs neither a CNI nor kube-proxy, even after a setting changes", async () => {
        const onlyDns = "daemonset.apps/node-dns\n";
        await cluster.start().succeeds();
        assert.equal(await daemonSets(), onlyDns);

        cluster.configure({ schedulerExtraArgs: { v: "3" } });
        await cluster.start().succeeds();

        assert.match(await cluster.process("control-plane-1", "kube-scheduler"), /^--v=3$/m);
        assert.equal(await daemonSets(), onlyDns);
        await cluster.stop();
    });

    function daemonSets(): Promise<string> {
        return cluster.kubectl(["get", "daemonsets", "--all-namespaces", "--output", "name"]);
    }
});
