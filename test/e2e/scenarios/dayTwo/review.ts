import assert from "node:assert/strict";
import { asReviewed } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { cluster, withWorkers } from "../../support/dayTwoCluster";

/** The edits that no other scenario makes. `reconfigure`, `scale` and `years` review theirs. */
const edits: readonly (readonly [string, Settings])[] = [
    [
        "a kubelet setting and an API server flag",
        { kubelet: { maxPods: 50 }, apiServerExtraArgs: { "max-requests-inflight": "500" } },
    ],
    ["containerd's settings", { containerd: "oom_score = -500" }],
    ["an HAProxy setting", { haproxy: { defaults: "timeout client 50m" } }],
];

describe("npm run review", () => {
    before(() => cluster.ensure(withWorkers(2)));

    for (const [title, edit] of edits) {
        it(`predicts what the update does to each machine, in order: ${title}`, async () => {
            cluster.configure(edit);

            await asReviewed(cluster);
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

        await asReviewed(cluster);
    });
});
