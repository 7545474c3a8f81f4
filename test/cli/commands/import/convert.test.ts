import assert from "node:assert/strict";
import { type Conversion, convert } from "../../../../cli/setup/import/convert";
import { parseDocuments } from "../../../../cli/setup/import/documents";

const cluster = "---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n";
const init = "---\napiVersion: kubeadm.k8s.io/v1beta3\nkind: InitConfiguration\n";
const join = "---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\n";
const kubelet = "---\napiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n";
const kubeProxy = "---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n";

function imported(text: string): Conversion {
    return convert(parseDocuments(text));
}

describe("importing a kubeadm configuration", () => {
    for (const [title, text, config] of [
        [
            "the version and the networks",
            `${cluster}kubernetesVersion: v1.36.4\nnetworking: {podSubnet: 10.8.0.0/16, dnsDomain: ""}\ndns: {}`,
            { kubernetesVersion: "1.36.4", podSubnet: "10.8.0.0/16" },
        ],
        [
            "flags as a list and as a map",
            `${cluster}apiServer: {extraArgs: [{name: api-audiences, value: a}, {name: api-audiences, value: b}]}\nscheduler: {extraArgs: {v: 2}}`,
            { apiServerExtraArgs: { "api-audiences": ["a", "b"] }, schedulerExtraArgs: { v: "2" } },
        ],
        [
            "environment variables, with long ids and dates as typed",
            `${cluster}scheduler: {extraEnvs: [{name: ID, value: 269428312345678901}, {name: DAY, value: 2026-01-02}]}`,
            { extraEnvs: { scheduler: { ID: "269428312345678901", DAY: "2026-01-02" } } },
        ],
        [
            "both lists of etcd's SANs",
            `${cluster}etcd: {local: {serverCertSANs: [a.test, b.test], peerCertSANs: [b.test, c.test]}}`,
            { etcdCertSANs: ["a.test", "b.test", "c.test"] },
        ],
        [
            "a control plane without taints",
            `${init}nodeRegistration: {name: alpha, taints: [], kubeletExtraArgs: {v: "2"}}`,
            { nodes: { "control-plane-1": { name: "alpha" } }, controlPlaneTaints: [], kubeletExtraArgs: { v: "2" } },
        ],
        [
            "a worker's labels and taints",
            `${join}nodeRegistration: {taints: [{key: a, effect: NoSchedule}], kubeletExtraArgs: {node-labels: "x=1, z="}}`,
            { workerTaints: ["a:NoSchedule"], workerLabels: { x: "1", z: "" } },
        ],
        ["a skipped kube-proxy", `${init}skipPhases: [addon/kube-proxy]`, { kubeProxyMode: "none", cni: "none" }],
        [
            "kubelet fields, with YAML 1.1 booleans and a meaningful empty string",
            `${kubelet}failSwapOn: no\nfailCgroupV1: false\nresolvConf: ""\ncgroupDriver: systemd`,
            { kubelet: { failSwapOn: false, resolvConf: "", cgroupDriver: "systemd" }, allowCgroupV1: true },
        ],
        [
            "kube-proxy fields",
            `${kubeProxy}mode: nftables\nnodePortAddresses: null\nconntrack: {maxPerCore: 0}`,
            { kubeProxyMode: "nftables", kubeProxy: { conntrack: { maxPerCore: 0 } } },
        ],
        [
            "the ConfigMaps of a running cluster",
            JSON.stringify({
                apiVersion: "v1",
                kind: "List",
                items: [{ apiVersion: "v1", kind: "ConfigMap", data: { kubelet: `${kubelet}maxPods: 50` } }],
            }),
            { kubelet: { maxPods: 50 } },
        ],
    ] as const) {
        it(`carries over ${title}`, () => {
            const result = imported(text);

            assert.deepEqual([result.config, result.skipped, result.problems], [config, [], []]);
        });
    }

    for (const [text, field, reason] of [
        [`${cluster}networking: {podsubnet: x}`, "ClusterConfiguration.networking.podsubnet", /is not a field/],
        [`${cluster}constructor: x`, "ClusterConfiguration.constructor", /is not a field/],
        [`${cluster}etcd: {external: {endpoints: [x]}}`, "ClusterConfiguration.etcd.external", /existing etcd/],
        [`${cluster}kubernetesVersion: stable-1`, "ClusterConfiguration.kubernetesVersion", /release channel/],
        [`${cluster}apiServer: {extraArgs: x}`, "ClusterConfiguration.apiServer.extraArgs", /is not a map/],
        [`${init}localAPIEndpoint: {bindPort: 443}`, "InitConfiguration.localAPIEndpoint.bindPort", /always 6443/],
        [`${init}skipPhases: [addon/coredns]`, "InitConfiguration.skipPhases.addon/coredns", /cannot be skipped/],
        [`${cluster}---\napiVersion: audit.k8s.io/v1\nkind: Policy`, "Policy", /cannot be imported/],
        [
            `${cluster}networking: {dnsDomain: a.local}\n${kubelet}clusterDomain: b.local`,
            "KubeletConfiguration.clusterDomain",
            /^ClusterConfiguration.networking.dnsDomain already sets dnsDomain/,
        ],
    ] as const) {
        it(`lists ${field} as not carried over`, () => {
            const [first, ...others] = imported(text).skipped;

            assert.deepEqual([first?.field, others], [field, []]);
            assert.match(first?.reason ?? "", reason);
        });
    }

    it("lists tokens and keys without their values", () => {
        const result = imported(`${init}bootstrapTokens: [{token: hunter2}]\ncertificateKey: hunter2`);

        assert.deepEqual(
            result.unneeded.map(({ field }) => field),
            ["InitConfiguration.bootstrapTokens", "InitConfiguration.certificateKey"],
        );
        assert.doesNotMatch(JSON.stringify(result), /hunter2/);
    });

    it("keeps a value that a preview refuses, and reports it", () => {
        const { config, problems } = imported(`${kubeProxy}mode: ipvs`);

        assert.deepEqual(config, { kubeProxyMode: "ipvs" });
        assert.match(problems.join("\n"), /^kubeProxyMode: "ipvs" is deprecated.*$/);
    });

    for (const [text, error] of [
        ["", /has no YAML document of any supported kind: ClusterConfiguration/],
        ["config: {}", /without apiVersion or kind/],
        [cluster.replace("v1beta4", "v1beta2"), /kubeadm config migrate/],
        [`${cluster}{% if ha %}\nclusterName: a\n`, /line 4 is a template directive/],
        [`${cluster}clusterName: a\nclusterName: b\n`, /unique at line 5/],
    ] as const) {
        it(`refuses a file: ${error.source}`, () => {
            assert.throws(() => parseDocuments(text), error);
        });
    }
});
