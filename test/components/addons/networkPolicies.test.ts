import assert from "node:assert/strict";
import { parseAllDocuments } from "yaml";
import { flannelImages, networkPoliciesImage } from "../../../base/software";
import { networkPoliciesManifest } from "../../../components/addons/networkPolicies";
import { mockCluster, stepsBefore } from "../../support/mockCluster";

interface Container {
    readonly name: string;
    readonly image: string;
    readonly args?: readonly string[];
    readonly securityContext: unknown;
    readonly volumeMounts?: readonly { readonly name: string }[];
}

interface DaemonSet {
    readonly kind: "DaemonSet";
    readonly spec: {
        readonly selector: { readonly matchLabels: unknown };
        readonly template: {
            readonly metadata: { readonly labels: unknown };
            readonly spec: {
                readonly containers: readonly Container[];
                readonly volumes: readonly { readonly name: string }[];
                readonly tolerations: unknown;
            };
        };
    };
}

describe("networkPoliciesManifest", () => {
    const resources = parseAllDocuments(networkPoliciesManifest()).map(
        (document) => document.toJS() as { kind: string; metadata: { name: string } },
    );
    const daemonSet = resources.at(-1) as unknown as DaemonSet;
    const pod = daemonSet.spec.template.spec;

    it("uses names that do not collide with upstream's objects", () => {
        assert.deepEqual(
            resources.map(({ kind, metadata }) => [kind, metadata.name]),
            [
                ["ServiceAccount", "network-policies"],
                ["ClusterRole", "pulumi-kubeadm:network-policies"],
                ["ClusterRoleBinding", "pulumi-kubeadm:network-policies"],
                ["DaemonSet", "network-policies"],
            ],
        );
    });

    it("uses preloaded images, and runs on every node", () => {
        assert.deepEqual(
            pod.containers.map(({ image }) => image),
            [networkPoliciesImage, flannelImages[0]],
        );
        assert.deepEqual(pod.tolerations, [{ operator: "Exists" }]);
        assert.deepEqual(daemonSet.spec.selector.matchLabels, daemonSet.spec.template.metadata.labels);
    });

    it("runs unprivileged, with NET_ADMIN as its only capability", () => {
        for (const { securityContext } of pod.containers) {
            const { capabilities, privileged = false } = securityContext as {
                capabilities: unknown;
                privileged?: boolean;
            };
            assert.equal(privileged, false);
            assert.deepEqual(capabilities, { drop: ["ALL"], add: ["NET_ADMIN"] });
        }
    });

    it("serves its metrics on loopback only", () => {
        assert.ok(pod.containers[0]?.args?.includes("--metrics-bind-address=127.0.0.1:9080"));
    });
});

describe("the network-policies addon", () => {
    it("starts on the nodes of a new cluster as they join", async () => {
        const before = await stepsBefore(await mockCluster({}), "network-policies-apply");

        assert.deepEqual(before, ["dev-init", "dev-kubectl", "dev-load-balancer-haproxy"]);
    });

    it("is updated in an existing cluster once all nodes have its image", async () => {
        const engine = await mockCluster({}, { knownNodes: ["control-plane-1", "worker-1"] });

        assert.deepEqual(await stepsBefore(engine, "network-policies-apply"), [
            "control-plane-1-membership",
            "worker-rollout",
        ]);
    });
});
