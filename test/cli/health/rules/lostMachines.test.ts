import assert from "node:assert/strict";
import { checkHealth } from "../../../../cli/health/checkHealth";
import { describedCluster, seenCluster } from "../../../support/seenCluster";

describe("the health rule for lost machines", () => {
    const blank = {
        certificates: [],
        recordedFiles: undefined,
        services: [{ name: "containerd", state: "inactive", running: "", installed: "" }],
    };
    for (const [title, machines, repair] of [
        [
            "replace for a reinstalled host",
            { "control-plane-1": blank },
            /^add control-plane-1 to the "replace" list .*$/,
        ],
        [
            "a restore if most of etcd was reinstalled",
            { "control-plane-1": blank, "control-plane-2": blank },
            /restoreFrom.* loses/,
        ],
        ["no replacement of a claimed host", { "worker-1": { ...blank, isClaimed: true } }, /^npm run repair; .*$/],
        [
            "only replace after kubeadm reset",
            { "worker-1": { absentFiles: ["/etc/kubernetes/kubelet.conf"] } },
            /^add worker-1 to .*$/,
        ],
        ["nothing for hosts that lack only their claim", {}, /^$/],
    ] as const) {
        it(`advises ${title}`, () => {
            const described = { ...describedCluster(), claimsMachines: true } as const;

            const found = checkHealth(described, seenCluster(described, { machines }), { certificateDays: 30 });

            assert.match(
                found
                    .filter(({ severity }) => severity !== "note")
                    .map((finding) => finding.repair)
                    .join("\n"),
                repair,
            );
        });
    }

    it("advises a backup and a restore for the only control plane, whose replacement is refused", () => {
        const described = describedCluster(1);
        const machines = { "control-plane-1": { absentFiles: ["/etc/kubernetes/kubelet.conf"] } };

        const found = checkHealth(described, seenCluster(described, { machines }), { certificateDays: 30 });

        const { repair = "" } = found.find(({ what }) => what.includes("kubelet.conf")) ?? {};
        assert.match(repair, /npm run backup.*restoreFrom/);
    });
});
