import assert from "node:assert/strict";
import { happenings } from "../../../cli/review/happenings";
import type { Step } from "../../../cli/review/preview";
import { encodeAnnouncement } from "../../../components/changes/announcement";

function created(resource: string, manifest = ""): Step {
    return { op: "create", urn: `urn:pulumi:dev::pulumi-kubeadm::${resource}`, newState: { inputs: { manifest } } };
}

describe("the review of an adoption", () => {
    it("names the first snapshot", () => {
        const steps = [created("command:remote:Command::control-plane-1-first-snapshot")];

        assert.deepEqual(
            happenings({ steps, diagnostics: [] }).map(({ nodes, what }) => [nodes, what]),
            [[["control-plane-1"], "takes an etcd snapshot; nothing restarts"]],
        );
    });

    it("does not say that running machines join, or that addons are new or removed", () => {
        const message = encodeAnnouncement({
            effect: { nodes: ["control-plane-1"], text: "is converted", cause: "adoption" },
        });
        const steps = [
            created("kubeadm:index:Node::control-plane-1"),
            created("kubeadm:index:LoadBalancer::load-balancer"),
            created("kubeadm:index:EtcdMember::etcd-1"),
            created("kubeadm:index:Addon::flannel", "kind: DaemonSet"),
            created("kubeadm:index:Addon::metrics-server"),
        ];

        assert.deepEqual(
            happenings({ steps, diagnostics: [{ message, severity: "info" }] }).map(({ what }) => what),
            ["is converted", "flannel is installed, or taken over and updated if it already exists"],
        );
    });
});
