import assert from "node:assert/strict";
import { addonPods } from "../../../cli/health/addonPod";

describe("addonPods", () => {
    it("reads when each pod's readiness last changed, or the creation time of an unscheduled pod", () => {
        const metadata = { namespace: "kube-system", name: "coredns-1", creationTimestamp: "2026-12-01T08:00:00Z" };
        const ready = (status: string) => ({ type: "Ready", status, lastTransitionTime: "2026-12-01T09:00:00Z" });

        const items = [
            { metadata, spec: { nodeName: "worker-1" }, status: { conditions: [ready("True")] } },
            { metadata, spec: { nodeName: "worker-1" }, status: { conditions: [ready("False")] } },
            { metadata, spec: {}, status: {} },
        ];

        const pod = { namespace: "kube-system", name: "coredns-1", node: "worker-1" };
        assert.deepEqual(addonPods({ items }), [
            { ...pod, isReady: true, since: new Date("2026-12-01T09:00:00Z") },
            { ...pod, isReady: false, since: new Date("2026-12-01T09:00:00Z") },
            { ...pod, node: "", isReady: false, since: new Date("2026-12-01T08:00:00Z") },
        ]);
    });
});
