import assert from "node:assert/strict";
import { nodeObjects } from "../../../cli/health/nodeObject";

describe("nodeObjects", () => {
    it("parses the API's node list", () => {
        const [creationTimestamp, lastTransitionTime] = ["2026-11-20T08:00:00Z", "2026-11-21T12:00:00Z"];
        const condition = (type: string, status: string, message: string) => ({
            type,
            status,
            message,
            lastTransitionTime,
        });
        const ready = condition("Ready", "True", "kubelet is posting ready status");
        const silent = condition("Ready", "Unknown", "Kubelet stopped posting node status.");
        const full = condition("DiskPressure", "True", "kubelet has disk pressure");
        const enough = condition("MemoryPressure", "False", "kubelet has sufficient memory available");
        const others = condition("KernelDeadlock", "True", "kernel has a deadlock");
        const nodeInfo = { kubeletVersion: "v1.37.1" };

        const taint = (key: string, effect: string) => ({ key, effect });

        const items = [
            {
                metadata: { name: "one", creationTimestamp, annotations: { "pulumi-kubeadm/machine": "id" } },
                spec: { podCIDR: "10.244.1.0/24" },
                status: { conditions: [ready], nodeInfo },
            },
            {
                metadata: { name: "two", creationTimestamp, labels: { "pulumi-kubeadm/pool": "gpu" } },
                spec: { unschedulable: true, taints: [taint("gpu", "NoSchedule"), taint("slow", "PreferNoSchedule")] },
                status: { conditions: [full, enough, others, silent], nodeInfo },
            },
            { metadata: { name: "three", creationTimestamp }, spec: {}, status: { nodeInfo: { kubeletVersion: "" } } },
        ];

        const registration = { labels: {}, taints: [], hasIdentity: false, podSubnet: undefined };
        assert.deepEqual(nodeObjects({ items }), [
            {
                name: "one",
                registration: { ...registration, hasIdentity: true, podSubnet: "10.244.1.0/24" },
                isReady: true,
                since: new Date(lastTransitionTime),
                message: ready.message,
                pressures: [],
                kubeletVersion: "1.37.1",
                isSchedulable: true,
                taints: [],
                selfJoinedFor: "",
            },
            {
                name: "two",
                registration: {
                    ...registration,
                    labels: { "pulumi-kubeadm/pool": "gpu" },
                    taints: [taint("gpu", "NoSchedule"), taint("slow", "PreferNoSchedule")],
                },
                isReady: false,
                since: new Date(lastTransitionTime),
                message: silent.message,
                pressures: ["DiskPressure: kubelet has disk pressure"],
                kubeletVersion: "1.37.1",
                isSchedulable: false,
                taints: ["gpu"],
                selfJoinedFor: "gpu",
            },
            {
                name: "three",
                registration,
                isReady: false,
                since: new Date(creationTimestamp),
                message: "",
                pressures: [],
                kubeletVersion: "",
                isSchedulable: true,
                taints: [],
                selfJoinedFor: "",
            },
        ]);
    });
});
