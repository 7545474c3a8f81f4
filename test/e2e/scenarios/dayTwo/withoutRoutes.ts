import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { isSettled } from "../../support/change";
import { localCluster } from "../../support/clusters";
import { run } from "../../support/command";
import { isHealthyWith } from "../../support/status";

const cluster = localCluster("e2e-unrouted", 214, { controlPlaneNodes: 1, workerNodes: 1, localSshPort: 27022 });
/** Rejects direct connections from this computer to the machines, as with Docker Desktop. */
const rule = ["OUTPUT", "--destination", "172.31.214.0/24", "--protocol", "tcp", "--jump", "REJECT"];

describe("a computer with no route to its containers", () => {
    before(() => run("iptables", ["--insert", ...rule]));

    after(async () => {
        await cluster.stop().finally(() => run("iptables", ["--delete", ...rule]));
    });

    it("creates a cluster with localSshPort, and runs status and backup", async () => {
        await cluster.isStarted();

        await assert.rejects(cluster.api.get("/readyz", "https://172.31.214.5:6443"), { code: "ECONNREFUSED" });
        await isSettled(cluster);
        await isHealthyWith(cluster, ["control-plane-1"]);
        assert.ok(statSync(await cluster.backup()).size > 0);
    });

    it("replaces a worker together with its jump host", async () => {
        cluster.configure({ replace: ["load-balancer", "worker-1"] });

        await cluster.start().succeeds();

        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1", "worker-1"]);
    });
});
