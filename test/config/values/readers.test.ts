import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../base/kubernetes";
import { platforms } from "../../../components/platforms/platforms";
import { parseConfig } from "../../../config";
import { configOf, problemsOf } from "../../support/configOf";

describe("values", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a key is misspelt, with a suggestion",
            given: { workerNode: 2 },
            expected: ["unknown key workerNode; did you mean workerNodes?"],
        },
        {
            title: "a key resembles no known key",
            given: { zzz: 1 },
            expected: ["unknown key zzz; docs/configuration.md lists all keys"],
        },
        {
            title: "a number is text",
            given: { workerNodes: "three" },
            expected: ['workerNodes: "three" is not a whole number from 0 to 99999'],
        },
        {
            title: "a number is negative",
            given: { workerNodes: -1 },
            expected: ['workerNodes: "-1" is not a whole number from 0 to 99999'],
        },
        {
            title: "a boolean is neither true nor false",
            given: { allowCgroupV1: "yes" },
            expected: ['allowCgroupV1: "yes" is neither true nor false'],
        },
        {
            title: "a list is a map",
            given: { certSANs: { a: "b" } },
            expected: ['certSANs: {"a":"b"} is not a list; for example certSANs: [api.example.com]'],
        },
        {
            title: "a map is a list",
            given: { workerLabels: ["a"] },
            expected: ['workerLabels: ["a"] is not a map; for example workerLabels: {example.com/pool: general}'],
        },
        {
            title: "a map entry is null",
            given: { patches: { "etcd.yaml": null } },
            expected: [
                'patches: etcd.yaml: null is not text; for example patches: {kube-apiserver0+merge.yaml: "metadata: {labels: {team: platform}}"}',
            ],
        },
        {
            title: "the platform is unknown",
            given: { platform: "mars" },
            expected: ['platform: "mars" is not known; use local or hosts or aws'],
        },
        {
            title: "kubeProxyMode is ipvs",
            given: { kubeProxyMode: "ipvs" },
            expected: ['kubeProxyMode: "ipvs" is deprecated since Kubernetes 1.35 and will be removed; use nftables'],
        },
        {
            title: "a node has an unknown field",
            given: { nodes: { "worker-1": { taint: [] } } },
            expected: ['nodes: worker-1: "taint" is not known; a node has name, labels, taints, kubeletExtraArgs'],
        },
        {
            title: "YAML has parsed a label value as a date",
            given: { workerLabels: { since: "2026-12-20 00:00:00 +0000 UTC" } },
            expected: [
                "workerLabels: since: YAML parses the value as a timestamp, 2026-12-20 00:00:00 +0000 UTC; write it in quotes",
            ],
        },
        {
            title: "several map entries are invalid, without follow-on errors about an empty map",
            given: { workerPools: { batch: {}, gpu: { count: "x" } }, replace: ["batch-1"], podSubnet: "10.0.0.0/33" },
            expected: [
                "workerPools: batch: count is missing; set it to the number of nodes in the pool",
                'workerPools: gpu: count: "x" is not a whole number from 0 to 99999',
            ],
        },
        {
            title: "a path needs shell expansion",
            given: { restoreFrom: "~/backups/etcd.db" },
            expected: [
                'restoreFrom: "~/backups/etcd.db" begins with ~, which only a shell expands; write the full path',
            ],
        },
        {
            title: "a required admission plugin is disabled in a list with spaces",
            given: { apiServerExtraArgs: { "disable-admission-plugins": "DefaultStorageClass, ServiceAccount" } },
            expected: [
                "apiServerExtraArgs: disable-admission-plugins: ServiceAccount must stay enabled; the cluster needs NodeRestriction " +
                    "to limit kubelets and ServiceAccount to give pods tokens, so do not list either in this flag",
            ],
        },
        {
            title: "the platform is unknown, without follow-on errors about the default platform",
            given: { platform: "metal", controlPlaneEndpoint: "api.example.com:443" },
            expected: ['platform: "metal" is not known; use local or hosts or aws'],
        },
        {
            title: "an admission plugin has been removed",
            given: { apiServerExtraArgs: { "enable-admission-plugins": "NodeRestriction,PodSecurityPolicy" } },
            expected: [
                `apiServerExtraArgs: enable-admission-plugins: "PodSecurityPolicy" is not known to Kubernetes ${defaultKubernetes}; ` +
                    "remove it from the list",
            ],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const meant: { title: string; typed: Record<string, string>; written: Record<string, unknown> }[] = [
        {
            title: "an id too long for a JavaScript number",
            typed: {
                apiServerExtraArgs: '{"oidc-client-id":269428312345678901,"oidc-issuer-url":"https://id.test"}',
                workerLabels: '{"id":12345678901234567}',
            },
            written: {
                apiServerExtraArgs: { "oidc-client-id": "269428312345678901", "oidc-issuer-url": "https://id.test" },
                workerLabels: { id: "12345678901234567" },
            },
        },
        {
            title: "lists of names with spaces",
            typed: {
                apiServerExtraArgs:
                    '{"enable-admission-plugins":"NodeRestriction, PodNodeSelector","authorization-mode":["Node, RBAC"]}',
            },
            written: {
                apiServerExtraArgs: {
                    "enable-admission-plugins": "NodeRestriction,PodNodeSelector",
                    "authorization-mode": ["Node,RBAC"],
                },
            },
        },
        {
            title: "flags in kubeadm's list form, and a map of feature gates",
            typed: {
                apiServerExtraArgs:
                    '[{"name":"v","value":3},{"name":"feature-gates","value":{"AllBeta":true,"AllAlpha":false}}]',
            },
            written: { apiServerExtraArgs: { v: "3", "feature-gates": "AllBeta=true,AllAlpha=false" } },
        },
        {
            title: "strings instead of lists",
            typed: { certSANs: "api.example.com, 10.1.2.3", replace: "worker-1", workerTaints: "a=b:NoSchedule" },
            written: {
                certSANs: ["api.example.com", "10.1.2.3"],
                replace: ["worker-1"],
                workerTaints: ["a=b:NoSchedule"],
            },
        },
        {
            title: "taints in Kubernetes' object form",
            typed: { workerTaints: '[{"key":"a","value":"b","effect":"NoSchedule"},{"key":"c","effect":"NoExecute"}]' },
            written: { workerTaints: ["a=b:NoSchedule", "c:NoExecute"] },
        },
        {
            title: "names with capitals, a dot at the end or spaces around them",
            typed: {
                controlPlaneEndpoint: "Internal-K8sApi-16.eu-central-1.elb.amazonaws.com.:6443",
                certSANs: '["API.example.com."]',
                dnsDomain: "Cluster.Local",
                mirror: "https://mirror.example.com ",
                cni: "Flannel",
                allowCgroupV1: "True",
            },
            written: {
                controlPlaneEndpoint: "internal-k8sapi-16.eu-central-1.elb.amazonaws.com:6443",
                certSANs: ["api.example.com"],
                dnsDomain: "cluster.local",
                mirror: "https://mirror.example.com",
                cni: "flannel",
                allowCgroupV1: true,
            },
        },
        {
            title: "a label without a value",
            typed: { workerLabels: '{"node-role.kubernetes.io/worker":null}' },
            written: { workerLabels: { "node-role.kubernetes.io/worker": "" } },
        },
    ];

    for (const { title, typed, written } of meant) {
        it(`are normalized: ${title}`, () => {
            assert.deepEqual(parseConfig(platforms, "dev", typed), configOf(written));
        });
    }
});
