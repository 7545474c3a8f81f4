import assert from "node:assert/strict";
import { isSettled, underTraffic } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { run } from "../../support/command";
import { cluster, withWorkers } from "../../support/dayTwoCluster";
import { isHealthyWith, statusOf } from "../../support/status";

const needy = ["control-plane-2", "worker-1"];

describe("machines that need a reboot after OS updates", () => {
    before(async () => {
        await cluster.ensure(withWorkers(2));
        await Promise.all(needy.map((machine) => cluster.onMachine(machine, "touch /run/reboot-required")));
    });

    it("are reported by `status`", async () => {
        const { findings } = await statusOf(cluster);

        assert.deepEqual(
            findings.filter(({ repair }) => repair === "npm run reboot").map(({ subject }) => subject),
            needy,
        );
    });

    it("are the only ones rebooted, while the API stays available", async () => {
        const machines = await cluster.machines();
        const before = await Promise.all(machines.map(startOf));

        await underTraffic(cluster.api, 5, () => cluster.command("reboot").succeeds());

        const after = await Promise.all(machines.map(startOf));
        assert.deepEqual(
            machines.filter((_, index) => before[index] !== after[index]),
            needy,
        );
        assert.doesNotMatch(await cluster.kubectl(["get", "nodes"]), /SchedulingDisabled/);
        await isHealthyWith(cluster, controlPlanes);
    });

    it("need no further reboot or update", async () => {
        assert.equal(await cluster.command("reboot").succeeds(), "No node or etcd member needs a reboot.\n");
        await isSettled(cluster);
    });
});

function startOf(machine: string): Promise<string> {
    return run("docker", ["inspect", "--format", "{{.State.StartedAt}}", cluster.container(machine)]);
}
