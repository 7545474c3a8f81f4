import assert from "node:assert/strict";
import { effectLines } from "../../support/effectLines";
import { neverRestored, restoreAfter } from "../../../components/changes/restores";
import { type ClusterFacts, facts, parseFacts } from "../../../components/changes/clusterFacts";
import { bastionKeyOf } from "../../support/awsOutputs";
import { configOf } from "../../support/configOf";
import { hostsOf } from "../../support/hosts";

const controlPlanes = "control-plane-1, control-plane-2, control-plane-3";
const workers = "worker-1, worker-2";
const members = "etcd-1, etcd-2, etcd-3";
const inTurn = "one node at a time";

const onAws = { platform: "aws", awsZones: ["eu-central-1a", "eu-central-1b"], awsAllowedCidrs: ["203.0.113.7/32"] };
const pool = { autoscaling: { min: 1, max: 9 } };
const ofInstances = { controlPlaneNodes: 1, workerNodes: 0, workerPools: { general: pool, batch: pool } };
const renewed = "instances of general, batch: AWS replaces the instances in batches of maxUnavailable";

describe("the effect of a change is", () => {
    const cases: { title: string; from?: Record<string, unknown>; to: Record<string, unknown>; expected: string[] }[] =
        [
            { title: "nothing when nothing changes", to: {}, expected: [] },
            {
                title: "not reported for labels and taints",
                to: { workerLabels: { disk: "ssd" }, workerTaints: ["a:NoExecute"] },
                expected: [],
            },
            {
                title: "a restart of containerd for a proxy",
                to: { httpProxy: "proxy:3128" },
                expected: [
                    `${controlPlanes}: containerd restarts, pods keep running, ${inTurn} (httpProxy)`,
                    `${workers}: containerd restarts, pods keep running (httpProxy)`,
                ],
            },
            {
                title: "nothing for added nodes, and a drain for removed nodes",
                to: { controlPlaneNodes: 5, workerNodes: 1 },
                expected: ["worker-2: the node is drained and leaves the cluster"],
            },
            {
                title: "a sysctl update on all nodes at once, and an instance refresh, for sysctls",
                from: { ...onAws, ...ofInstances },
                to: { ...onAws, ...ofInstances, sysctls: { "vm.max_map_count": 262144 } },
                expected: [
                    "control-plane-1: kernel parameters change, nothing restarts (sysctls)",
                    `${renewed} (sysctls)`,
                ],
            },
            {
                title: "a restart of static pods and the kubelet for a patch upgrade",
                from: { kubernetesVersion: "1.37.0" },
                to: { kubernetesVersion: "1.37.1" },
                expected: [
                    `${controlPlanes}: the static pods and the kubelet restart, ${inTurn} (kubernetesVersion 1.37.0 to 1.37.1)`,
                    `${workers}: the kubelet restarts (kubernetesVersion 1.37.0 to 1.37.1)`,
                ],
            },
            {
                title: "a drain and restarts for a minor upgrade",
                from: { kubernetesVersion: "1.36.4" },
                to: { kubernetesVersion: "1.37.1" },
                expected: [
                    `${controlPlanes}: the node is drained, then the static pods and the kubelet restart, ${inTurn} (kubernetesVersion 1.36.4 to 1.37.1)`,
                    `${workers}: the node is drained, then the kubelet restarts (kubernetesVersion 1.36.4 to 1.37.1)`,
                ],
            },
            {
                title: "a restart of the members of external etcd for its flags",
                from: { etcd: "external" },
                to: { etcd: "external", etcdExtraArgs: { "heartbeat-interval": "200" } },
                expected: [`${members}: etcd restarts, one member at a time (etcdExtraArgs)`],
            },
            {
                title: "an upgrade of external etcd first, for a minor version with a newer etcd",
                from: { etcd: "external", kubernetesVersion: "1.36.4" },
                to: { etcd: "external", kubernetesVersion: "1.37.1" },
                expected: [
                    `${members}: etcd 3.6.14 becomes 3.7.3, one member at a time (kubernetesVersion 1.36.4 to 1.37.1)`,
                    `${controlPlanes}: the node is drained, then the static pods and the kubelet restart, ${inTurn} (kubernetesVersion 1.36.4 to 1.37.1)`,
                    `${workers}: the node is drained, then the kubelet restarts (kubernetesVersion 1.36.4 to 1.37.1)`,
                ],
            },
            {
                title: "a restart of API servers when external etcd is resized",
                from: { etcd: "external" },
                to: { etcd: "external", etcdNodes: 5 },
                expected: [`${controlPlanes}: kube-apiserver restarts, ${inTurn} (etcdNodes 3 to 5)`],
            },
            {
                title: "a restart of API servers for a new SAN",
                to: { certSANs: ["api.example.com"] },
                expected: [`${controlPlanes}: kube-apiserver restarts, ${inTurn} (certSANs)`],
            },
            {
                title: "a load balancer replacement for a new localApiPort",
                to: { localApiPort: 16444 },
                expected: [
                    "load-balancer: the machine is replaced, and the API is unavailable in the meantime (localApiPort)",
                ],
            },
            {
                title: "a restart of API servers for a public endpoint",
                from: onAws,
                to: { ...onAws, awsPublicEndpoint: true },
                expected: [`${controlPlanes}: kube-apiserver restarts, ${inTurn} (awsPublicEndpoint)`],
            },
            {
                title: "a restart of each component whose flags change",
                to: {
                    apiServerExtraArgs: { profiling: "false" },
                    controllerManagerExtraArgs: { profiling: "false" },
                    schedulerExtraArgs: { profiling: "false" },
                    etcdExtraArgs: { "heartbeat-interval": "200" },
                },
                expected: [
                    `${controlPlanes}: kube-apiserver restarts, ${inTurn} (apiServerExtraArgs)`,
                    `${controlPlanes}: kube-controller-manager restarts, ${inTurn} (controllerManagerExtraArgs)`,
                    `${controlPlanes}: kube-scheduler restarts, ${inTurn} (schedulerExtraArgs)`,
                    `${controlPlanes}: etcd and kube-apiserver restart, ${inTurn} (etcdExtraArgs)`,
                ],
            },
            {
                title: "a restart of a pool's kubelets for its kubelet settings",
                from: { workerPools: { gpu: { count: 1 }, "gpu-big": { count: 1, kubelet: { maxPods: 20 } } } },
                to: { workerPools: { gpu: { count: 2, kubelet: { maxPods: 30 } }, "gpu-big": { count: 1 } } },
                expected: [
                    "gpu-big-1: the kubelet restarts, pods keep running (workerPools gpu-big)",
                    "gpu-1: the kubelet restarts, pods keep running (workerPools gpu)",
                ],
            },
            {
                title: "a restart of all kubelets for a cluster-wide kubelet setting",
                to: { kubelet: { maxPods: 50 } },
                expected: [
                    `${controlPlanes}: the kubelet restarts, pods keep running, ${inTurn} (kubelet)`,
                    `${workers}: the kubelet restarts, pods keep running (kubelet)`,
                ],
            },
            {
                title: "a restart of each component that gets volumes or variables",
                to: {
                    extraVolumes: { apiServer: [{ name: "a", hostPath: "/a", mountPath: "/a" }] },
                    extraEnvs: { controllerManager: { A: "1" }, scheduler: { A: "1" } },
                },
                expected: [
                    `${controlPlanes}: kube-apiserver restarts, ${inTurn} (extraVolumes apiServer)`,
                    `${controlPlanes}: kube-controller-manager restarts, ${inTurn} (extraEnvs controllerManager)`,
                    `${controlPlanes}: kube-scheduler restarts, ${inTurn} (extraEnvs scheduler)`,
                ],
            },
            {
                title: "a restart of containerd for its cluster-wide or per-pool settings",
                from: { workerPools: { gpu: { count: 1 } } },
                to: { containerd: "oom_score = -500", workerPools: { gpu: { count: 1, containerd: "temp = '/mnt'" } } },
                expected: [
                    `${controlPlanes}: containerd restarts, pods keep running, ${inTurn} (containerd)`,
                    `${workers}, gpu-1: containerd restarts, pods keep running (containerd)`,
                    "gpu-1: containerd restarts, pods keep running (workerPools gpu)",
                ],
            },
            {
                title: "a reload of HAProxy for its settings",
                to: { haproxy: { defaults: "timeout client 1h" } },
                expected: ["load-balancer: HAProxy reloads, connections stay open (haproxy)"],
            },
            {
                title: "a restart of kube-proxy for a field of its configuration",
                to: { kubeProxy: { metricsBindAddress: "0.0.0.0:10249" } },
                expected: [
                    `${controlPlanes}: kube-proxy restarts, ${inTurn} (kubeProxy)`,
                    `${workers}: kube-proxy restarts (kubeProxy)`,
                ],
            },
            {
                title: "a restart of kube-proxy for another mode",
                to: { kubeProxyMode: "iptables" },
                expected: [
                    `${controlPlanes}: kube-proxy restarts, ${inTurn} (kubeProxyMode)`,
                    `${workers}: kube-proxy restarts (kubeProxyMode)`,
                ],
            },
            {
                title: "a restart of the target component when a patch is added, changed or removed",
                from: { patches: { "etcd0+merge.yaml": "spec: {a: 1}", "kube-scheduler+merge.yaml": "spec: {a: 1}" } },
                to: {
                    patches: {
                        "etcd0+merge.yaml": "spec: {a: 2}",
                        "corednsdeployment+merge.yaml": "spec: {a: 1}",
                        "kubeletconfiguration+merge.yaml": "maxPods: 50",
                    },
                },
                expected: [
                    `${controlPlanes}: CoreDNS pods are replaced, ${inTurn} (patches corednsdeployment+merge.yaml)`,
                    `${controlPlanes}: etcd and kube-apiserver restart, ${inTurn} (patches etcd0+merge.yaml)`,
                    `${controlPlanes}: kube-scheduler restarts, ${inTurn} (patches kube-scheduler+merge.yaml)`,
                    `${controlPlanes}: the kubelet restarts, pods keep running, ${inTurn} (patches kubeletconfiguration+merge.yaml)`,
                    `${workers}: the kubelet restarts, pods keep running (patches kubeletconfiguration+merge.yaml)`,
                ],
            },
            {
                title: "an instance refresh of auto scaling pools for settings that their nodes use",
                from: { ...onAws, ...ofInstances, kubernetesVersion: "1.37.0" },
                to: {
                    ...onAws,
                    ...ofInstances,
                    kubernetesVersion: "1.37.1",
                    kubelet: { maxPods: 50 },
                    kubeProxyMode: "iptables",
                    containerd: "oom_score = -500",
                    patches: { "kubeletconfiguration+merge.yaml": "maxPods: 50" },
                },
                expected: [
                    "control-plane-1: the static pods and the kubelet restart, one node at a time (kubernetesVersion 1.37.0 to 1.37.1)",
                    `${renewed} (kubernetesVersion 1.37.0 to 1.37.1)`,
                    "control-plane-1: the kubelet restarts, pods keep running, one node at a time (kubelet)",
                    `${renewed} (kubelet)`,
                    "control-plane-1: kube-proxy restarts, one node at a time (kubeProxyMode)",
                    `${renewed} (kubeProxyMode)`,
                    "control-plane-1: containerd restarts, pods keep running, one node at a time (containerd)",
                    `${renewed} (containerd)`,
                    "control-plane-1: the kubelet restarts, pods keep running, one node at a time (patches kubeletconfiguration+merge.yaml)",
                    `${renewed} (patches kubeletconfiguration+merge.yaml)`,
                ],
            },
            {
                title: "that kube-proxy is installed",
                from: { cni: "none", kubeProxyMode: "none" },
                to: { cni: "none" },
                expected: [
                    `${controlPlanes}: kube-proxy is installed, ${inTurn} (kubeProxyMode)`,
                    `${workers}: kube-proxy is installed (kubeProxyMode)`,
                ],
            },
            {
                title: "nothing for kube-proxy settings when kube-proxy is disabled",
                from: { cni: "none", kubeProxyMode: "none" },
                to: { cni: "none", kubeProxyMode: "none", kubeProxy: { metricsBindAddress: "0.0.0.0:10249" } },
                expected: [],
            },
            {
                title: "an instance refresh of auto scaling pools when kube-proxy is removed",
                from: { ...onAws, ...ofInstances, cni: "none" },
                to: { ...onAws, ...ofInstances, cni: "none", kubeProxyMode: "none" },
                expected: [
                    "control-plane-1: kube-proxy is removed, but its rules stay until the machine reboots, one node at a time (kubeProxyMode)",
                    `${renewed} (kubeProxyMode)`,
                ],
            },
            {
                title: "no instance refresh for control plane or kube-proxy settings",
                from: { ...onAws, ...ofInstances },
                to: {
                    ...onAws,
                    ...ofInstances,
                    apiServerExtraArgs: { profiling: "false" },
                    kubeProxy: { metricsBindAddress: "0.0.0.0:10249" },
                    patches: { "kubeproxydaemonset+merge.yaml": "spec: {minReadySeconds: 1}" },
                },
                expected: [
                    "control-plane-1: kube-apiserver restarts, one node at a time (apiServerExtraArgs)",
                    "control-plane-1: kube-proxy restarts, one node at a time (kubeProxy)",
                    "control-plane-1: kube-proxy restarts, one node at a time (patches kubeproxydaemonset+merge.yaml)",
                ],
            },
            {
                title: "an instance refresh only of an existing pool whose kubelet or containerd settings change",
                from: { ...onAws, ...ofInstances, workerPools: { general: pool } },
                to: {
                    ...onAws,
                    ...ofInstances,
                    workerPools: {
                        general: { ...pool, kubelet: { maxPods: 30 }, containerd: "oom_score = 0" },
                        batch: { ...pool, kubelet: { maxPods: 30 } },
                    },
                },
                expected: [
                    "instances of general: AWS replaces the instances in batches of maxUnavailable (workerPools general)",
                ],
            },
            {
                title: "a restart only for nodes that stay",
                from: { controlPlaneNodes: 1, workerNodes: 2 },
                to: { controlPlaneNodes: 3, workerNodes: 1, kubelet: { maxPods: 50 } },
                expected: [
                    `control-plane-1: the kubelet restarts, pods keep running, ${inTurn} (kubelet)`,
                    "worker-1: the kubelet restarts, pods keep running (kubelet)",
                    "worker-2: the node is drained and leaves the cluster",
                ],
            },
        ];

    for (const { title, from, to, expected } of cases) {
        it(title, () => {
            assert.deepEqual(effectLines(clusterOf(from ?? {}), clusterOf(to)), expected);
        });
    }

    it("nothing for a config key that was introduced after the cluster's last update", () => {
        const { kubeProxy, ...settings } = clusterOf({}).settings;

        const before = parseFacts({ ...clusterOf({}), settings });

        assert.deepEqual(kubeProxy, {});
        assert.deepEqual(before === undefined ? ["not read"] : effectLines(before, clusterOf({})), []);
    });

    it("a certificate renewal on the nodes where it is due", () => {
        const before = clusterOf({}, { "control-plane-1": "2025-12-01", "control-plane-2": "2025-12-01" });
        const after = clusterOf({}, { "control-plane-1": "2025-12-01", "control-plane-2": "2026-11-21" });

        assert.deepEqual(effectLines(before, after), [
            `control-plane-2: the certificates are renewed and the static pods restart, ${inTurn} (certificates expire soon)`,
        ]);
    });

    it("a renewal of the workers' serving certificates, except user-supplied ones", () => {
        const own = { tlsCertFile: "/etc/own.crt", tlsPrivateKeyFile: "/etc/own.key" };
        const cluster = clusterOf({ workerPools: { gpu: { count: 1, kubelet: own } } });
        const issued = (workerCertificatesIssued: string) => ({ ...cluster, workerCertificatesIssued });

        assert.deepEqual(effectLines(issued("2025-12-01"), issued("2026-11-21")), [
            "worker-1, worker-2: the kubelet's serving certificate is renewed without a restart (certificates expire soon)",
        ]);
        assert.deepEqual(effectLines(issued("2025-12-01"), issued("2025-12-01")), []);
        assert.deepEqual(effectLines(cluster, issued("2026-11-21")), []);
    });

    it("a replacement of the nodes listed in replace", () => {
        const before = { ...clusterOf({}), generations: { "worker-1": 1 } };
        const asked = { "control-plane-1": 1, "worker-1": 1, "worker-2": 1, "worker-3": 1 };
        const after = { ...before, workerNodes: [...before.workerNodes, "worker-3"], generations: asked };

        assert.deepEqual(effectLines(before, after), [
            `control-plane-1: the node leaves the cluster, and rejoins on another machine, ${inTurn} (replace)`,
            "worker-2: the node is drained, and rejoins on another machine (replace)",
        ]);
    });

    it("a replacement that joins first, on platforms that surge", () => {
        const before = { ...clusterOf({}), platform: "aws" as const };
        const after = { ...before, generations: { "control-plane-1": 1, "worker-2": 1 } };

        assert.deepEqual(effectLines(before, after), [
            `control-plane-1: the new machine joins first, then the old node is removed, ${inTurn} (replace)`,
            "worker-2: the new machine joins first, then the old node is drained and removed (replace)",
        ]);
    });

    it("a replacement of the nodes whose machine size changes", () => {
        const before = clusterOf({ workerPools: '{"gpu":{"count":2,"memory":"2Gi"}}' });
        const after = clusterOf({ workerPools: '{"gpu":{"count":3,"memory":"4Gi"}}' });

        assert.deepEqual(effectLines(before, after), [
            "gpu-1, gpu-2: the node is drained, and rejoins on another machine (workerPools)",
        ]);
    });

    it("a reset of an existing host, or a replacement if hosts names another machine", () => {
        const machines = {
            "control-plane-1": "10.0.0.11 key",
            "worker-1": "10.0.0.21 key",
            "worker-2": "10.0.0.22 key",
            "etcd-1": "10.0.0.31 key",
            "etcd-2": "10.0.0.32 key",
        };
        const before = { ...clusterOf({ etcd: "external" }), platform: "hosts" as const, machines };
        const after = {
            ...before,
            generations: { "control-plane-1": 1, "worker-1": 1 },
            machines: {
                ...machines,
                "worker-2": "10.0.0.23 key",
                "worker-3": "10.0.0.22 key",
                "etcd-1": "10.0.0.33 key",
                "etcd-2": "10.0.0.32 another-key",
            },
        };

        assert.deepEqual(effectLines(before, after), [
            `${controlPlanes}: kube-apiserver restarts, ${inTurn} (hosts etcd-1)`,
            `control-plane-1: the node leaves the cluster, and rejoins after its machine is reset, ${inTurn} (replace)`,
            "worker-1: the node is drained, and rejoins after its machine is reset (replace)",
            "etcd-1: the member leaves etcd, and rejoins on another machine, one member at a time (hosts)",
            "worker-2: the node is drained, and rejoins on another machine (hosts)",
            "etcd-2: the member leaves etcd, and rejoins on another machine, one member at a time (hosts)",
        ]);
    });

    it("a new load balancer and a restart of the API servers, if hosts names another machine for it", () => {
        const onHosts = (host: string, hostKey: string): ClusterFacts => ({
            ...clusterOf({}),
            platform: "hosts",
            loadBalancerHost: host,
            machines: { "load-balancer": `10.0.0.5 ${hostKey}` },
        });

        assert.deepEqual(effectLines(onHosts("a.example", "key"), onHosts("b.example", "another-key")), [
            "load-balancer: the machine is replaced, and the API is unavailable in the meantime (hosts)",
            `${controlPlanes}: kube-apiserver restarts, ${inTurn} (hosts load-balancer)`,
        ]);
    });

    it("nothing for an explicit endpoint, unless the host name that the user connects to changes", () => {
        const machines = hostsOf(["load-balancer", "control-plane-1", "worker-1"]);
        const onHosts = (balancer: Record<string, string>, given: Record<string, unknown> = {}): ClusterFacts =>
            clusterOf({
                platform: "hosts",
                controlPlaneNodes: 1,
                workerNodes: 1,
                hosts: { ...machines, "load-balancer": { ...machines["load-balancer"], ...balancer } },
                hostsKey: bastionKeyOf("none"),
                ...given,
            });
        const written = { controlPlaneEndpoint: "10.0.0.1:6443" };
        const named = { host: "balancer.example.com" };

        assert.deepEqual(effectLines(onHosts({}), onHosts({}, written)), []);
        assert.deepEqual(effectLines(onHosts(named), onHosts(named, written)), [
            `control-plane-1: kube-apiserver restarts, ${inTurn} (hosts load-balancer)`,
        ]);
    });

    it("a new load balancer while the second one serves the API, unless both are replaced", () => {
        const onHosts = (first: string, second: string): ClusterFacts => ({
            ...clusterOf({}),
            platform: "hosts",
            machines: { "load-balancer": `10.0.0.5 ${first}`, "load-balancer-2": `10.0.0.6 ${second}` },
        });
        const missing = "the machine is replaced, and the API is unavailable in the meantime (hosts)";

        assert.deepEqual(effectLines(onHosts("a", "b"), onHosts("a", "c")), [
            "load-balancer-2: the machine is replaced, and the other load balancer serves the API in the meantime (hosts)",
        ]);
        assert.deepEqual(effectLines(onHosts("a", "b"), onHosts("c", "d")), [
            `load-balancer: ${missing}`,
            `load-balancer-2: ${missing}`,
        ]);
    });

    it("adding or removing the virtual IP", () => {
        const machines = { "load-balancer": "a", "load-balancer-2": "b", "control-plane-1": "c" };
        const without: ClusterFacts = { ...clusterOf({}), platform: "hosts", machines };
        const having = { ...without, virtualAddress: "10.0.0.10" };

        assert.deepEqual(effectLines(without, having), [
            "load-balancer, load-balancer-2: keepalived is set up to share the virtual IP 10.0.0.10 (virtualAddress)",
        ]);
        assert.deepEqual(effectLines(having, without), [
            "load-balancer, load-balancer-2: the virtual IP 10.0.0.10 is removed (virtualAddress)",
        ]);
    });

    it("a replaced or reset load balancer when it is listed in replace", () => {
        const before = clusterOf({});
        const after = { ...before, generations: { "load-balancer": 1 } };
        const onHosts = { platform: "hosts" } as const;

        assert.deepEqual(effectLines(before, after), [
            "load-balancer: the machine is replaced, and the API is unavailable in the meantime (replace)",
        ]);
        assert.deepEqual(effectLines({ ...before, ...onHosts }, { ...after, ...onHosts }), [
            "load-balancer: the machine is reset and set up again, and the API is unavailable in the meantime (replace)",
        ]);
    });

    it("a replaced bastion when it is listed in replace", () => {
        const before = clusterOf(onAws);

        assert.deepEqual(effectLines(before, { ...before, generations: { bastion: 1 } }), [
            "bastion: the machine is replaced (replace)",
        ]);
    });

    it("a replaced or reset admin machine on platform hosts", () => {
        const before = { ...clusterOf({}), platform: "hosts" as const, machines: { admin: "10.0.0.5 key" } };

        assert.deepEqual(effectLines(before, { ...before, machines: { admin: "10.0.0.6 key" } }), [
            "admin: the machine is replaced (hosts)",
        ]);
        assert.deepEqual(effectLines(before, { ...before, generations: { admin: 1 } }), [
            "admin: the machine is reset and set up again (replace)",
        ]);
    });

    it("nothing for fields that the facts of an earlier release lack", () => {
        const { localApiPort, ...before } = clusterOf({});

        assert.equal(localApiPort, 16443);
        assert.deepEqual(effectLines(before, clusterOf({ localApiPort: 16444 })), []);
    });

    it("new machines and the snapshot's data for a restore, whatever else changes", () => {
        const before = clusterOf({});
        const after = {
            ...clusterOf({ kubelet: { maxPods: 50 } }),
            restore: restoreAfter(neverRestored, "a.db", "abc"),
        };

        assert.deepEqual(effectLines(before, after), [
            "all machines: they are replaced, including the load balancer and the etcd machines; the cluster's data is restored from the snapshot (restoreFrom)",
        ]);
        const [onHosts = ""] = effectLines({ ...before, platform: "hosts" }, { ...after, platform: "hosts" });
        assert.match(onHosts, /^all machines: they are reset and set up again, /);
    });
});

function clusterOf(given: Record<string, unknown>, renewals: Record<string, string> = {}): ClusterFacts {
    return facts(configOf(given), "172.30.0.5:6443", {
        renewals,
        generations: {},
        restore: neverRestored,
        hosts: {},
    });
}
