import assert from "node:assert/strict";
import { run, waitFor } from "../../support/command";
import { cluster } from "../../support/smallCluster";

const node = "control-plane-1";

describe("an update", () => {
    before(() => cluster.ensure());

    it("fails with a report if a control plane freezes in the middle of a step", async () => {
        cluster.configure({ kubelet: { maxPods: 77 } });
        await cluster.onMachine(node, `systemd-run --unit hold flock /run/pulumi-kubeadm-${node}.lock sleep 3600`);
        const update = cluster.pulumi("up");
        await waitFor("a step that waits for the lock", 300, () =>
            cluster.onMachine(node, "pgrep --full 'flock --wait'"),
        );

        await run("docker", ["pause", cluster.container(node)]);
        const output = await update.fails().finally(() => run("docker", ["unpause", cluster.container(node)]));

        await cluster.onMachine(node, "systemctl stop hold");
        assert.match(output, /FAILED {2}control-plane-1-settle, .*\n.* has not answered/);
    });

    it("converges in the next run", async () => {
        assert.doesNotMatch(await cluster.pulumi("up").succeeds(), /pending operations/);

        await cluster.onMachine(node, "grep 'maxPods: 77' /var/lib/kubelet/config.yaml");
        assert.deepEqual(await cluster.predictedSteps(), []);
    });
});
