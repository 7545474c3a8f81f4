import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

describe("fields of the kubelet and of kube-proxy", () => {
    const refused: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a kubelet field has a dedicated config key",
            given: { kubelet: { clusterDomain: "x", maxPods: 50 } },
            expected: ["kubelet: clusterDomain is controlled by the key dnsDomain; set that key instead"],
        },
        {
            title: "a field would break node registration or access to kubelets",
            given: {
                kubelet: {
                    serverTLSBootstrap: true,
                    registerNode: false,
                    port: 10260,
                    healthzPort: 10249,
                    address: "10.0.0.11",
                },
                workerPools: {
                    gpu: { count: 1, kubelet: { registerWithTaints: [{ key: "a", effect: "NoSchedule" }] } },
                },
            },
            expected: [
                "kubelet: serverTLSBootstrap would break kubectl logs and kubectl exec, " +
                    "because no controller approves the kubelets' serving certificates; leave it out",
                "kubelet: registerNode must stay true, or nodes cannot join; leave it out",
                "kubelet: port cannot change: firewall rules and health checks use the default port; leave it out",
                "kubelet: healthzPort cannot change: kubeadm checks kubelet health on the default port; leave it out",
                "kubelet: address would give all nodes the same address; leave it out",
                "workerPools: gpu: kubelet: registerWithTaints cannot be set here; " +
                    "set controlPlaneTaints, workerTaints or the taints of a pool",
            ],
        },
        {
            title: "a kubelet field has an unknown enum value",
            given: {
                kubelet: {
                    cpuManagerPolicy: "Static",
                    memoryManagerPolicy: "static",
                    topologyManagerPolicy: "numa",
                    topologyManagerScope: "node",
                    hairpinMode: "veth",
                },
            },
            expected: [
                'kubelet: cpuManagerPolicy: "Static" is not known; use none or static',
                'kubelet: memoryManagerPolicy: "static" is not known; use None or Static',
                'kubelet: topologyManagerPolicy: "numa" is not known; ' +
                    "use none or best-effort or restricted or single-numa-node",
                'kubelet: topologyManagerScope: "node" is not known; use container or pod',
                'kubelet: hairpinMode: "veth" is not known; use promiscuous-bridge or hairpin-veth or none',
            ],
        },
        {
            title: "a nested kubelet field has an unknown enum value",
            given: { kubelet: { memorySwap: { swapBehavior: "UnlimitedSwap" }, logging: { format: "xml" } } },
            expected: [
                'kubelet: memorySwap.swapBehavior: "UnlimitedSwap" is not known; use NoSwap or LimitedSwap',
                'kubelet: logging.format: "xml" is not known; use text or json',
            ],
        },
        {
            title: "they disable certificate rotation or authorization",
            given: {
                kubelet: { rotateCertificates: false, enableServer: true, authorization: { mode: "AlwaysAllow" } },
            },
            expected: [
                "kubelet: rotateCertificates: with false, kubelet client certificates would expire after a year; " +
                    "remove the field, or set it to true",
                'kubelet: authorization.mode: with "AlwaysAllow", any authenticated user could run commands in all pods; ' +
                    'remove the field, or set it to "Webhook"',
            ],
        },
        {
            title: "the image GC thresholds are in the wrong order",
            given: {
                kubelet: { imageGCHighThresholdPercent: 70 },
                workerPools: {
                    gpu: { count: 1, kubelet: { imageGCLowThresholdPercent: 75 } },
                    big: { count: 1, kubelet: { imageGCLowThresholdPercent: 60 } },
                },
            },
            expected: [
                "kubelet: imageGCLowThresholdPercent 80 must be below imageGCHighThresholdPercent 70",
                "workerPools: gpu: kubelet: imageGCLowThresholdPercent 75 must be below imageGCHighThresholdPercent 70",
            ],
        },
        {
            title: "a kube-proxy field has a dedicated config key",
            given: { kubeProxy: { mode: "iptables", clusterCIDR: "10.0.0.0/16", metricsBindAddress: "0.0.0.0:10249" } },
            expected: [
                "kubeProxy: mode is controlled by the key kubeProxyMode; set that key instead",
                "kubeProxy: clusterCIDR is controlled by the key podSubnet; set that key instead",
            ],
        },
        {
            title: "kube-proxy is disabled and the pod network does not implement Services",
            given: { kubeProxyMode: "none" },
            expected: [
                "kubeProxyMode: none requires a pod network that implements Services, and flannel does not; " +
                    'remove kubeProxyMode, or set "cni: cilium", or set "cni: none" and install such a network',
            ],
        },
        {
            title: "a nested kube-proxy field is set by kubeadm",
            given: { kubeProxy: { clientConnection: { kubeconfig: "/root/config", qps: 50 } } },
            expected: ["kubeProxy: clientConnection.kubeconfig is set by kubeadm; leave it out"],
        },
        {
            title: "a kube-proxy field must differ between nodes",
            given: { kubeProxy: { bindAddress: "10.0.0.11", hostnameOverride: "worker-1" } },
            expected: [
                "kubeProxy: bindAddress would give all nodes the same address; leave it out",
                "kubeProxy: hostnameOverride is set automatically to the name of each node; leave it out",
            ],
        },
        {
            title: "a name is misspelt",
            given: { kubelet: { maxPod: 50 }, kubeProxy: { conntrack: { maxPerCores: 1000 } } },
            expected: [
                "kubelet: maxPod is not a field of the KubeletConfiguration; did you mean maxPods?",
                "kubeProxy: conntrack.maxPerCores is not a field of the KubeProxyConfiguration; " +
                    "did you mean conntrack.maxPerCore?",
            ],
        },
        {
            title: "a name resembles no known field",
            given: { kubelet: { colour: "blue", memorySwap: { size: "1Gi" } } },
            expected: [
                "kubelet: colour is not a field of the KubeletConfiguration; see the Kubernetes configuration reference",
                "kubelet: memorySwap.size is not a field of the KubeletConfiguration; memorySwap has swapBehavior",
            ],
        },
        {
            title: "a value has the wrong type",
            given: {
                kubelet: {
                    maxPods: "fifty",
                    podPidsLimit: 0.5,
                    volumePluginDir: [10],
                    failSwapOn: "no",
                    shutdownGracePeriod: 30,
                    syncFrequency: "1 minute",
                    clusterDNS: "10.96.0.10",
                    kubeReserved: { cpu: "100m", memory: [500] },
                    featureGates: { NodeSwap: "on" },
                    staticPodURLHeader: { Accept: "text/plain" },
                    memoryThrottlingFactor: "0,8",
                    logging: { flushFrequency: true },
                },
            },
            expected: [
                'kubelet: maxPods: "fifty" is not a whole number that fits into 32 bits',
                "kubelet: podPidsLimit: 0.5 is not a whole number of at most 15 digits",
                "kubelet: volumePluginDir: [10] is not text",
                'kubelet: failSwapOn: "no" is neither true nor false',
                "kubelet: shutdownGracePeriod: 30 is not a duration; use a value such as 30s or 1h30m",
                'kubelet: syncFrequency: "1 minute" is not a duration; use a value such as 30s or 1h30m',
                'kubelet: clusterDNS: "10.96.0.10" is not a list of strings',
                'kubelet: kubeReserved: {"cpu":"100m","memory":[500]} is not a map of strings; use the form {memory: "500Mi"}',
                'kubelet: featureGates: {"NodeSwap":"on"} is not a map of true or false values',
                'kubelet: staticPodURLHeader: {"Accept":"text/plain"} is not a map of lists',
                'kubelet: memoryThrottlingFactor: "0,8" is not a number',
                "kubelet: logging.flushFrequency: true is not a duration; use a value such as 30s or 1h30m",
            ],
        },
        {
            title: "a number has too many digits",
            given: { kubelet: { podPidsLimit: 1e20 } },
            expected: ['kubelet: podPidsLimit: "100000000000000000000" is not a whole number of at most 15 digits'],
        },
        {
            title: "a number is below the kubelet's minimum",
            given: {
                kubelet: { maxPods: -5, nodeStatusMaxImages: -2 },
                workerPools: { gpu: { count: 1, kubelet: { containerLogMaxFiles: 1 } } },
            },
            expected: [
                "kubelet: maxPods: -5 is too low; use 0 or more",
                "kubelet: nodeStatusMaxImages: -2 is too low; use -1 or more",
                "workerPools: gpu: kubelet: containerLogMaxFiles: 1 is too low; use 2 or more",
            ],
        },
        {
            title: "a scalar is given for a map",
            given: { kubelet: { authentication: { x509: "/etc/ca.pem" } } },
            expected: ['kubelet: authentication.x509: "/etc/ca.pem" is not a map; its fields are clientCAFile'],
        },
        {
            title: "a pool's field is misspelt",
            given: { workerPools: { gpu: { count: 1, kubelet: { maxpods: 50 } } } },
            expected: [
                "workerPools: gpu: kubelet: maxpods is not a field of the KubeletConfiguration; did you mean maxPods?",
            ],
        },
        {
            title: "a field is newer than the cluster's version",
            given: { kubernetesVersion: "1.36.4", kubelet: { defaultPodSysctls: {}, memoryReservationPolicy: "None" } },
            expected: ["kubelet: defaultPodSysctls needs Kubernetes 1.37, and this cluster has 1.36.4"],
        },
    ];

    for (const { title, given, expected } of refused) {
        it(`are refused when ${title}`, () => {
            assert.deepEqual(problemsOf(given), expected);
        });
    }

    const accepted: { title: string; given: Record<string, unknown> }[] = [
        {
            title: "of the kubelet",
            given: {
                kubelet: {
                    maxPods: 50,
                    podPidsLimit: -1,
                    nodeStatusMaxImages: -1,
                    failSwapOn: false,
                    shutdownGracePeriod: "1h30m0.5s",
                    evictionHard: { "memory.available": "5%" },
                    featureGates: { NodeSwap: true },
                    nodeStatusReportFrequency: "5m",
                    imageGCHighThresholdPercent: 81,
                    cpuManagerPolicy: "static",
                    memoryManagerPolicy: "None",
                    reservedSystemCPUs: "0",
                    topologyManagerPolicy: "best-effort",
                    topologyManagerScope: "pod",
                    hairpinMode: "",
                    tracing: { samplingRatePerMillion: 10 },
                    logging: { flushFrequency: 0, vmodule: [] },
                    memoryThrottlingFactor: 0.8,
                },
            },
        },
        {
            title: "of kube-proxy",
            given: {
                kubeProxy: {
                    conntrack: { min: 0 },
                    clientConnection: { qps: 50 },
                    nodePortAddresses: ["10.0.0.0/8"],
                },
            },
        },
    ];

    for (const { title, given } of accepted) {
        it(`are accepted when they are valid fields ${title}`, () => {
            assert.deepEqual(problemsOf(given), []);
        });
    }
});
