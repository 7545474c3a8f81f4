import assert from "node:assert/strict";
import { verbose } from "../support/cluster";
import { controlPlanes } from "../support/clusters";
import { found, needlesOf } from "../support/secrets";
import { replacing } from "../support/events";
import { cluster } from "../support/shared";
import { answeredWithin, Traffic } from "../support/traffic";

const settles = controlPlanes.map((machine) => `${machine}-settle`);

describe("a changed flag of the API server", () => {
    before(async () => {
        await cluster.isStarted();
        cluster.configure({ apiServerExtraArgs: { "max-requests-inflight": "900" } });
    });

    it("appears once in the preview's diff, which shows no secret", async () => {
        const output = await cluster.pulumi("preview", "--diff").succeeds();

        assert.equal(output.match(/^ *\+ +value: "900"$/gm)?.length, 1, output);
        const changed = [...output.matchAll(/^ *~ kubeadm:\S+: \(update\)\n.*::(\S+)\]$/gm)];
        assert.deepEqual(
            changed.map(([, name]) => name),
            ["cluster-configuration"],
        );
        assert.deepEqual(found(output, needlesOf(await cluster.state())), []);
    });

    it("is rolled out to one control plane at a time while the API stays available", async () => {
        const traffic = await Traffic.start(cluster.api);
        const change = cluster.start(...verbose);
        await change.succeeds();
        const answers = await traffic.stop();

        const ran = controlPlanes.flatMap((machine) => [`${machine}-settle`, `${machine}-membership`]);
        assert.deepEqual(
            [...new Set(change.events.work())].sort(),
            [...ran.flatMap(replacing), "update e2e-state-record"].sort(),
        );
        const steps = change.events
            .steps()
            .filter(({ op, name }) => op === "create-replacement" && settles.includes(name));
        assert.equal(steps.length, controlPlanes.length);
        steps.slice(1).forEach(({ began, name }, index) => {
            assert.ok(began > (steps[index]?.ended ?? Infinity), `${name} began before the one in front had ended`);
        });
        console.log(`      ${answeredWithin(5, answers)}`);
        for (const machine of controlPlanes) {
            assert.match(await cluster.process(machine, "kube-apiserver"), /^--max-requests-inflight=900$/m, machine);
        }
    });

    it("leaves nothing to change for the next up", async () => {
        const again = cluster.pulumi("up");
        await again.succeeds();

        assert.deepEqual(again.events.work(), []);
    });
});
