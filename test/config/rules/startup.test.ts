import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

type Given = Record<string, unknown>;

const gates = (text: string): Given => ({ apiServerExtraArgs: { "feature-gates": text } });
const pool = (kubelet: Given): Given => ({ workerPools: { gpu: { count: 1, kubelet } } });
const autoscalingPool = (kubelet: Given): Given => ({
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b"],
    awsAllowedCidrs: ["203.0.113.7/32"],
    workerPools: { batch: { autoscaling: { min: 1, max: 3 }, kubelet } },
});
const byPriority = { shutdownGracePeriodByPodPriority: [{ priority: 0, shutdownGracePeriodSeconds: 9 }] };
const container = (name: string, fields: Given): string =>
    JSON.stringify({ spec: { containers: [{ name, ...fields }] } });
const apiServer = (fields: Given): Given => ({
    patches: { "kube-apiserver.yaml": container("kube-apiserver", fields) },
});
const coredns = (image: string): Given => ({
    patches: { "corednsdeployment.yaml": `spec: {template: ${container("coredns", { image })}}` },
});
const auditLog = { apiServerExtraArgs: { "audit-log-path": "/var/log/audit/a.log" } };

describe("settings with which a component would not work", () => {
    const refused: [Given, string][] = [
        [
            { kubeProxy: { featureGates: { MountPropagation: true } } },
            "kubeProxy: featureGates: MountPropagation is not a feature gate of Kubernetes",
        ],
        [
            gates("UserNamespacesPodSecurityStandards=true"),
            "feature-gates: UserNamespacesPodSecurityStandards is not a feature gate",
        ],
        [gates("MemoryManager=true"), "MemoryManager was removed after Kubernetes 1.35; leave it out"],
        [
            { ...gates("MemoryManager=false"), kubernetesVersion: "1.35.5" },
            "MemoryManager is locked to true in Kubernetes 1.35.5",
        ],
        [{ ...gates("PodsAPI=true"), kubernetesVersion: "1.35.5" }, "PodsAPI needs Kubernetes 1.36"],
        [
            { etcdExtraArgs: { "feature-gates": "InitialCorruptChek=true" } },
            "of etcd; did you mean InitialCorruptCheck?",
        ],
        [pool({ featureGates: { GracefulNodeShutdown: false } }), "depends on GracefulNodeShutdown; enable"],
        [{ kubelet: { systemReserved: { memory: "1GB" } } }, 'systemReserved: memory: "1GB" is not a quantity'],
        [
            { kubelet: { cpuManagerPolicy: "static", kubeReserved: { cpu: "1\u00a0" } } },
            'cpu: "1\\u00a0" is not a quantity',
        ],
        [{ kubelet: { cpuManagerPolicy: "static" }, ...pool({}) }, "cpuManagerPolicy: static needs reserved CPU"],
        [{ kubelet: { shutdownGracePeriodCriticalPods: "30s" } }, "must not exceed shutdownGracePeriod"],
        [autoscalingPool({ shutdownGracePeriod: "10s" }), "and shutdownGracePeriodCriticalPods: 20s"],
        [autoscalingPool({ shutdownGracePeriod: "0s" }), 'set both to "0s" in the pool'],
        [autoscalingPool({ shutdownGracePeriodCriticalPods: "2m" }), "pools default to shutdownGracePeriod: 90s"],
        [autoscalingPool(byPriority), "mutually exclusive"],
        [{ ...autoscalingPool({}), kubelet: byPriority }, "batch: kubelet: shutdownGracePeriodByPodPriority and"],
        [
            { apiServerExtraArgs: { "oidc-issuer-url": "https://id.test" } },
            "oidc-issuer-url requires you to also set oidc-client-id",
        ],
        [
            {
                apiServerExtraArgs: { "oidc-issuer-url": "https://id.test" },
                patches: { "kube-apiserver.yaml": "# Not --oidc-client-id.\nspec: {priority: 1} # nor --v" },
            },
            "oidc-issuer-url requires you to also set oidc-client-id",
        ],
        ...["maxPods: 50 # reservedSystemCPUs: '0'", "providerID: reservedSystemCPUs", "kubeReservedCgroup: /kube"].map(
            (patch): [Given, string] => [
                { kubelet: { cpuManagerPolicy: "static" }, patches: { "kubeletconfiguration.yaml": patch } },
                "cpuManagerPolicy: static needs reserved CPU",
            ],
        ),
        [{ ...auditLog, ...apiServer({ tty: true }) }, "/var/log/audit/a.log, which is not mounted"],
        [apiServer({ image: "images.test:5000/kube-apiserver:v1.35.4" }), "violates the version skew policy"],
        [
            {
                patches: {
                    "kube-scheduler+json.yaml": "[{op: replace, path: /spec/containers/0/image, value: 'a:v1.99.0'}]",
                },
            },
            "violates the version skew policy",
        ],
        [coredns("coredns:v1.14.6-1"), "but kubeadm cannot migrate the Corefile from that CoreDNS version"],
        [{ ...coredns("coredns:1.14.6"), kubernetesVersion: "1.36.4" }, "use v1.14.2"],
        [{ mirror: "https://mirror.test/my files" }, "is not a base URL"],
    ];
    for (const [given, expected] of refused) {
        it(`refuses ${JSON.stringify(given)}`, () => {
            const [problem = "", ...more] = problemsOf(given);

            assert.ok(problem.includes(expected), problem);
            assert.deepEqual(more, []);
        });
    }

    const accepted: Given[] = [
        autoscalingPool({ shutdownGracePeriodCriticalPods: "30s" }),
        autoscalingPool({ ...byPriority, shutdownGracePeriod: "0s", shutdownGracePeriodCriticalPods: "0s" }),
        { ...autoscalingPool({}), kubelet: { shutdownGracePeriod: "10s" } },
        { ...gates("MemoryManager=true"), kubernetesVersion: "1.35.5" },
        { etcdExtraArgs: { "feature-gates": "InitialCorruptCheck=true" } },
        {
            kubelet: { kubeReserved: { cpu: "100m" } },
            ...pool({ cpuManagerPolicy: "static", kubeReserved: { pid: 9 } }),
        },
        {
            kubelet: { cpuManagerPolicy: "static" },
            patches: { "kubeletconfiguration.yaml": 'reservedSystemCPUs: "0"' },
        },
        ...["{op: add, path: /kubeReserved/cpu, value: 1}", "{op: remove, path: /cpuManagerPolicy}"].map((change) => ({
            kubelet: { cpuManagerPolicy: "static" },
            patches: { "kubeletconfiguration+json.yaml": `[${change}]` },
        })),
        {
            apiServerExtraArgs: { "oidc-issuer-url": "https://id.test" },
            patches: {
                "kube-apiserver+json.yaml":
                    "[{op: add, path: /spec/containers/0/command/-, value: --oidc-client-id=kubernetes}]",
            },
        },
        { ...auditLog, ...apiServer({ volumeMounts: [{ name: "audit", mountPath: "/var/log/audit/" }] }) },
        { ...apiServer({ image: "kube-apiserver:v1.36.2-fips" }), kubernetesVersion: "1.36.4" },
        apiServer({ name: "sidecar", image: "proxy:v1.30.0" }),
        coredns("coredns:v1.12.1"),
        coredns(`images.test:5000/coredns@sha256:${"0".repeat(64)}`),
    ];
    for (const given of accepted) {
        it(`accepts ${JSON.stringify(given)}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
