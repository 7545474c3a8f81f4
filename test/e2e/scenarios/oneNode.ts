import assert from "node:assert/strict";
import { localCluster } from "../support/clusters";
import { hardeningHolds } from "../support/hardening";

describe("a hardened cluster of one control plane without workers", () => {
    const one = localCluster("e2e-one", 241, {
        controlPlaneNodes: 1,
        workerNodes: 0,
        hardened: true,
    });

    it("comes up", async () => {
        await one.isStarted();

        assert.deepEqual(await one.readyNodes(), ["control-plane-1"]);
    });

    it("runs workloads", async () => {
        await one.kubectl([
            "rollout",
            "status",
            "--namespace",
            "kube-system",
            "deployment/coredns",
            "--timeout",
            "120s",
        ]);
        const template = "jsonpath={.items[*].spec.nodeName}";

        const places = await one.kubectl([
            "get",
            "pods",
            "--all-namespaces",
            "--selector",
            "k8s-app=kube-dns",
            "--output",
            template,
        ]);

        assert.deepEqual(new Set(places.split(" ")), new Set(["control-plane-1"]));
    });

    it("encrypts Secrets, logs who made them, and refuses privileged pods", () => hardeningHolds(one));

    it("is refused two control planes in the preview", async () => {
        one.configure({ controlPlaneNodes: 2 });

        const output = await one.pulumi("preview").fails();

        assert.match(output, /controlPlaneNodes: 2 cannot keep quorum; use 1, 3, 5/);
        await one.stop();
    });
});
