import assert from "node:assert/strict";
import { ciliumValues } from "../../../components/addons/ciliumValues";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { neededFiles } from "../../../components/mirror/needs";
import { configOf } from "../../support/configOf";
import { mockCluster, stepsBefore } from "../../support/mockCluster";

const config: ClusterConfig = { ...configOf({ controlPlaneNodes: 1, workerNodes: 1 }), cni: "cilium" };

describe("Cilium", () => {
    it("is installed before the nodes of a new cluster join, instead of flannel and its policy addon", async () => {
        const engine = await mockCluster({}, { config });

        const addons = (await engine.resources()).filter(({ type }) => type === "kubeadm:index:Addon");
        assert.deepEqual(addons.map(({ name }) => name).sort(), ["cilium", "metrics-server"]);
        const { urn } = await engine.resource("cilium-install");
        assert.ok((await engine.resource("worker-1-admit")).options.dependsOn.includes(urn));
        assert.ok((await stepsBefore(engine, "cilium-rollout")).includes("worker-rollout"));
    });

    it("is updated after all nodes in an existing cluster", async () => {
        const engine = await mockCluster({}, { config, knownNodes: ["control-plane-1", "worker-1"] });

        assert.deepEqual(await stepsBefore(engine, "cilium-install"), ["control-plane-1-membership", "worker-rollout"]);
    });

    it("needs Helm in the mirror for each architecture, and the chart once", () => {
        const paths = neededFiles(config, ["amd64", "arm64"]).map(({ path }) => path.split("/")[0] ?? "");

        assert.deepEqual(
            paths.filter((site) => site.includes("helm")),
            ["get.helm.sh", "get.helm.sh", "helm.cilium.io"],
        );
    });

    for (const [title, given, expected] of [
        ["finds the API without a Service", {}, '"k8sServiceHost":"api.example.com","k8sServicePort":"443"'],
        [
            "supports hostPorts alongside kube-proxy",
            {},
            '"kubeProxyReplacement":false,"cni":{"chainingMode":"portmap"}',
        ],
        ["replaces kube-proxy", { kubeProxyMode: "none" }, '"kubeProxyReplacement":true,"loadBalancer"'],
        [
            "enforces no policies with networkPolicies: none",
            { networkPolicies: "none" },
            '"policyEnforcementMode":"never"',
        ],
        ["renews Hubble's certificates", {}, '"tls":{"auto":{"method":"cronJob"}}'],
        [
            "leaves Hubble's certificates to Helm with hubbleRenewal: false",
            { hubbleRenewal: false },
            '"clusterDomain":"cluster.local"}},',
        ],
        ["has IPv6 with dual stack", { podSubnet: "10.244.0.0/16,fd00::/56" }, '"ipv6":{"enabled":true}'],
        ["has one operator on one node", { workerNodes: 0 }, '"replicas":1'],
        ["runs on tainted control planes", { controlPlaneTaints: ["own:NoExecute"] }, '"key":"own"'],
    ] as const) {
        it(title, () => {
            const values = JSON.stringify(ciliumValues({ ...config, ...given }, "api.example.com:443"));

            assert.ok(values.includes(expected), values);
        });
    }
});
