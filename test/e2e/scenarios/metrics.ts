import assert from "node:assert/strict";
import { autoscalerWorks, metricsSeconds } from "../support/autoscaler";
import { waitFor } from "../support/command";
import { cluster, nodes } from "../support/shared";

describe("metrics of the cluster", () => {
    before(() => cluster.isStarted());

    it("cover all nodes, with kubelet certificates verified", async () => {
        const seen = await waitFor("metrics of all nodes", metricsSeconds, async () => {
            const lines = (await cluster.kubectl(["top", "nodes", "--no-headers"])).trim().split("\n");
            const known = lines.filter((line) => /^\S+ +\d+m /.test(line)).map((line) => line.split(" ")[0]);
            return known.length === nodes.length ? known : undefined;
        });

        assert.deepEqual(seen.sort(), nodes);
        const selector = ["--namespace", "kube-system", "--selector", "k8s-app=pulumi-kubeadm-metrics-server"];
        const pods = await cluster.kubectl([
            "get",
            "pods",
            ...selector,
            "--output",
            'jsonpath={range .items[*]}{.spec.nodeName} {.spec.containers[0].args}{"\\n"}{end}',
        ]);
        assert.equal(new Set(pods.match(/^\S+/gm)).size, 2, pods);
        assert.doesNotMatch(pods, /insecure/);
    });

    it("let a HorizontalPodAutoscaler scale up a busy Deployment", () => autoscalerWorks(cluster));
});
