import assert from "node:assert/strict";
import type { Happening } from "../../../../cli/review/happenings";
import { fatesIn, fatesSaid } from "../../support/fates";
import type { Settings } from "../../support/cluster";
import { cluster } from "../../support/dayTwoCluster";
import { restarted, restartsSaid, running } from "../../support/restarts";

/** Applied in sequence, starting from three control planes and two workers. */
const edits: readonly (readonly [string, Settings])[] = [
    ["a flag of the API server", { apiServerExtraArgs: { "max-requests-inflight": "500" } }],
    ["one more worker, and labels of another", { workerNodes: 3, nodes: { "worker-1": { labels: { disk: "ssd" } } } }],
    ["adding a kubelet setting and removing the API server flag", { kubelet: { maxPods: 50 }, apiServerExtraArgs: {} }],
    ["replacing a control plane and a worker", { replace: ["control-plane-2", "worker-2"] }],
    ["containerd's settings", { containerd: "oom_score = -500" }],
    ["an HAProxy setting", { haproxy: { defaults: "timeout client 50m" } }],
    ["removing control planes and a named worker", { replace: [], controlPlaneNodes: 1, withoutNodes: ["worker-1"] }],
    ["more control planes", { controlPlaneNodes: 3 }],
];

describe("npm run review", () => {
    before(() => cluster.reset());

    for (const [title, edit] of edits) {
        it(`predicts what the update does to each machine, in order: ${title}`, async () => {
            cluster.configure(edit);

            const { refused, happens } = await cluster.review();
            assert.deepEqual(refused, []);
            await isDone(happens);
        });
    }

    it("reports the same refusal as the update for a change that a running cluster does not allow", async () => {
        cluster.configure({ podSubnet: "10.128.0.0/16" });
        const { refused, happens } = await cluster.review();
        assert.match(refused.join("\n"), /podSubnet: 10\.244\.0\.0\/16 cannot become 10\.128\.0\.0\/16/);
        assert.deepEqual(happens, []);

        const update = cluster.start();
        const output = await update.fails();

        refused.forEach((line) => {
            assert.ok(output.includes(line.trim()), line);
        });
        assert.deepEqual(update.events.work(), []);
    });

    it("reports nothing when the edit is reverted, and the update does nothing", async () => {
        cluster.configure({ podSubnet: undefined });
        const { steps, happens } = await cluster.review();
        assert.deepEqual([steps, happens], [[], []]);

        await isDone(happens);
    });
});

/** Updates the cluster, and asserts that exactly the predicted changes happen. */
async function isDone(happens: readonly Happening[]): Promise<void> {
    const before = await running(cluster);
    const update = cluster.start();
    await update.succeeds();

    const after = await running(cluster);
    const steps = update.events.steps();
    assert.deepEqual(fatesIn(steps, happens, update.events.rolledOut()), fatesSaid(happens));
    assert.deepEqual(restarted(before, after), restartsSaid(happens));
}
