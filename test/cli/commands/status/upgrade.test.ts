import assert from "node:assert/strict";
import { upgradeFindings } from "../../../../cli/commands/status/upgrade";
import { tableOf } from "../../../../config/tables/upstream";
import { factsOf } from "../../../support/factsOf";
import { describedCluster, etcdAnswers, seenCluster, type Differences } from "../../../support/seenCluster";

const described = describedCluster();
const nextGates = tableOf("gates", "1.38.0");
const [gate] =
    [...tableOf("gates", "1.37.1")].find(([name, state]) => state.endsWith("true") && !nextGates.has(name)) ??
    assert.fail("1.38 removes no gate");
const flag = { apiServerExtraArgs: { "feature-gates": `${gate}=true` } };

function refusals(to: string, given: object, differences?: Differences): string {
    const facts = factsOf({ kubernetesVersion: "1.37.1", ...given });
    return upgradeFindings(to, facts, described, seenCluster(described, differences))
        .map(({ what }) => what)
        .join("\n");
}

describe("upgradeFindings", () => {
    for (const [title, to, given, expected] of [
        ["accepts a patch release", "1.37.3", flag, /^$/],
        ["accepts the next minor", "1.38.0", {}, /^$/],
        ["refuses a downgrade", "1.37.0", {}, /^.*cannot be downgraded$/],
        ["refuses a removed feature gate", "1.38.0", flag, new RegExp(`^.*apiServerExtraArgs.*${gate}.*$`)],
        [
            "refuses a removed feature gate in a pool",
            "1.38.0",
            { workerPools: { gpu: { count: 1, kubelet: { featureGates: { [gate]: true } } } } },
            new RegExp(`^.*kubelet.*${gate}.*$`),
        ],
    ] as const) {
        it(title, () => {
            assert.match(refusals(to, given), expected);
        });
    }

    it("refuses an old etcd", () => {
        const etcd = etcdAnswers(described.etcdMembers, "control-plane-1", { version: "3.6.5" });

        assert.match(
            refusals("1.38.0", {}, { machines: { "control-plane-1": { etcd } } }),
            /control-plane-1 runs etcd 3.6.5/,
        );
    });
});
