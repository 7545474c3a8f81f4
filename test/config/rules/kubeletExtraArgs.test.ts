import assert from "node:assert/strict";
import { assertProblem } from "../../support/assertProblem";
import { problemsOf } from "../../support/configOf";

describe("kubeletExtraArgs", () => {
    it("accepts ordinary flags, and managed flags with the value in use", () => {
        const kubeletExtraArgs = {
            "eviction-hard": "memory.available<5%",
            "node-labels": "topology.kubernetes.io/zone=a,node.kubernetes.io/pool=,disk=ssd",
            "cgroup-driver": "systemd",
            "rotate-certificates": "True",
            "container-runtime-endpoint": "unix:///var/run/containerd/containerd.sock",
        };
        const nodes = { "worker-1": { kubeletExtraArgs: [{ name: "provider-id", value: "example://1" }] } };

        assert.deepEqual(problemsOf({ kubeletExtraArgs, nodes }), []);
    });

    it("lets a flag supply what a field of the key kubelet needs", () => {
        const kubelet = { cpuManagerPolicy: "static" };

        assert.match(problemsOf({ kubelet }).join("\n"), /needs reserved CPU/);
        assert.deepEqual(problemsOf({ kubelet, kubeletExtraArgs: { "reserved-cpus": "0" } }), []);
        assert.deepEqual(problemsOf({ kubelet, kubeletExtraArgs: { "kube-reserved": "cpu=1" } }), []);
    });

    const refused: [object, RegExp][] = [
        [{ "--v": 2 }, /starts with a dash; write v$/],
        [{ root_dir: "/data" }, /is not a flag of kubelet; did you mean root-dir/],
        [{ "system-reserved": "memory=1GB" }, /"1GB" is not a/],
        [{ "feature-gates": "MountPropagation=true" }, /MountPropagation/],
        [{ "cloud-provider": "openstack" }, /set the flag to external/],
        [{ "node-labels": "a=b,node-role.kubernetes.io/worker=" }, /a kubelet may not set node-role/],
        [{ "node-labels": "a=b/c" }, /"b\/c" is not a valid value/],
        [{ "container-log-max-size": "50MB" }, /container-log-max-size: "50MB" is not a quantity/],
        [{ "registry-qps": -1 }, /registry-qps: -1 is too low/],
        [{ "topology-manager-policy": "strict" }, /use none or best-effort/],
        [{ "cpu-manager-policy": "static" }, /^kubeletExtraArgs: cpu-manager-policy: static needs reserved CPU/],
        [{ "cpu-manager-policy": "static", "kube-reserved": "cpu=one" }, /"one" is not a quantity/],
        [{ "eviction-soft": "memory.available<1Gi" }, /eviction-soft: memory.available needs/],
        [{ "image-gc-high-threshold": 70 }, /80 must be below image-gc-high-threshold 70/],
        [{ "enforce-node-allocatable": "pods,kube-reserved" }, /kubeReservedCgroup/],
        [{ "eviction-hard": { "memory.available": "500Mi" } }, /lacks "<".*write "memory.available<500Mi"/],
        [{ "kube-reserved": "cpu:1" }, /write "cpu=1"/],
        [{ v: [] }, /has an empty list/],
        [{ "node-labels": "a=b --port=1" }, /remove whitespace/],
        [{ "node-labels": 'a="b"' }, /remove whitespace, quotes/],
        [{ "root-dir": "/data" }, /"\/data" differs from \/var\/lib\/kubelet/],
        [{ "register-node": ["true", "0"] }, /"0" differs from true/],
        [{ "node-ip": "10.0.0.1" }, /machine's address/],
        [{ "provider-id": "example://1" }, /several nodes the same provider ID/],
    ];
    for (const [kubeletExtraArgs, expected] of refused) {
        it(`refuses ${JSON.stringify(kubeletExtraArgs)}`, () => {
            assertProblem(problemsOf({ kubeletExtraArgs }), expected);
        });
    }

    const isStatic = { "cpu-manager-policy": "static" };
    const kubeReserved = { cpu: "1" };
    const merged: [Record<string, unknown>, RegExp?][] = [
        [{ kubelet: { kubeReserved }, kubeletExtraArgs: isStatic }],
        [
            { kubelet: { kubeReserved }, kubeletExtraArgs: { ...isStatic, "kube-reserved": "memory=1Gi" } },
            /reserved CPU/,
        ],
        [{ kubeletExtraArgs: { "cpu-manager-policy": ["static", "none"] } }],
        [{ kubeletExtraArgs: { ...isStatic, "config-dir": "/etc/kubelet.d" } }],
        [{ kubeletExtraArgs: isStatic, patches: { "kubeletconfiguration.yaml": 'reservedSystemCPUs: "0"' } }],
        [{ kubeletExtraArgs: { "memory-manager-policy": "Static", "reserved-memory": "0:memory=100Mi" } }],
        [{ workerPools: { gpu: { count: 2, kubeletExtraArgs: isStatic } } }, /\(on gpu-1, gpu-2\)$/],
        [
            {
                kubelet: { cpuManagerPolicy: "static" },
                nodes: { "worker-1": { kubeletExtraArgs: { "reserved-cpus": 0 } } },
            },
            /^kubelet: .*control-plane-3, worker-2\)$/,
        ],
    ];
    for (const [given, expected] of merged) {
        it(`${expected ? "refuses" : "accepts"} ${JSON.stringify(given)}`, () => {
            assertProblem(problemsOf(given), expected);
        });
    }

    it("names the pool or node of a refused flag", () => {
        const own = { kubeletExtraArgs: { port: 80 } };
        const problem =
            'kubeletExtraArgs: port: "80" differs from 10250, the value the cluster needs; leave the flag out';

        assert.deepEqual(problemsOf({ workerPools: { gpu: { count: 1, ...own } }, nodes: { "gpu-1": own } }), [
            `workerPools: gpu: ${problem}`,
            `nodes: gpu-1: ${problem}`,
        ]);
    });
});
