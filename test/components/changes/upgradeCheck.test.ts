import assert from "node:assert/strict";
import { checkUpgrade } from "../../../components/changes/upgradeCheck";
import { apiWith, budget } from "../../support/apiLists";

function node(pressure = "False", kubeletVersion = "v1.37.1", drained = "") {
    const status = { conditions: [{ type: "DiskPressure", status: pressure }], nodeInfo: { kubeletVersion } };
    return { nodes: [{ metadata: { name: "worker-1", annotations: { "pulumi-kubeadm/drained": drained } }, status }] };
}

describe("checkUpgrade", () => {
    for (const [title, to, lists, counts] of [
        ["accepts a healthy cluster", "1.38.0", node(), [0, 0]],
        ["refuses a minor upgrade that a budget blocks", "1.38.0", budget(), [1, 0]],
        ["only warns of a budget before a patch upgrade", "1.37.3", budget(), [0, 1]],
        ["refuses a full disk", "1.37.3", node("True"), [1, 0]],
        ["only warns once a kubelet is upgraded", "1.38.0", node("True", "v1.38.0"), [0, 1]],
        ["only warns once a node is drained", "1.38.0", node("True", "v1.37.1", "1.38.0-a"), [0, 1]],
        ["ignores a drain for another version", "1.38.0", node("True", "v1.37.1", "1.37.1-a"), [1, 0]],
    ] as const) {
        it(title, async () => {
            const { refusals, warnings } = await checkUpgrade(apiWith(lists), "1.37.1", to);

            assert.deepEqual([refusals.length, warnings.length], counts);
        });
    }

    it("refuses a new containerd that a budget blocks", async () => {
        const { refusals } = await checkUpgrade(apiWith({ ...node(), ...budget() }), "1.37.1", "1.37.1", "2.3.9");

        assert.match(refusals.join(), /^software: .*containerd 2\.3\.9/);
    });
});
