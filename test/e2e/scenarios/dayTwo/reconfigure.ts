import assert from "node:assert/strict";
import { change, underTraffic } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import type { Settings } from "../../support/cluster";
import { waitFor } from "../../support/command";
import { cluster, withWorkers } from "../../support/dayTwoCluster";

const auditFlags = { "audit-policy-file": "/etc/kubernetes/files/audit.yaml", "audit-log-path": "-" };
const flags = { "max-requests-inflight": "900", ...auditFlags };

describe("settings of a running cluster", () => {
    let nodes: string[] = [];

    before(async () => {
        await cluster.ensure(withWorkers(2));
        nodes = await cluster.readyNodes();
    });

    it("are applied to the API server, etcd, kubelets, kube-proxy, containerd and HAProxy, one control plane at a time", async () => {
        const settings = {
            apiServerExtraArgs: flags,
            controlPlaneFiles: {
                "audit.yaml": "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{level: Metadata}]",
            },
            extraVolumes: {
                apiServer: [{ name: "id", hostPath: "/etc/machine-id", mountPath: "/machine-id", readOnly: true }],
            },
            extraEnvs: { scheduler: { GOGC: "90" } },
            etcdExtraArgs: { "quota-backend-bytes": "4294967296" },
            certSANs: ["api.example.test"],
            kubelet: { maxPods: 120 },
            kubeProxy: { metricsBindAddress: "0.0.0.0:10249" },
            containerd: '[plugins."io.containerd.cri.v1.runtime"]\nmax_container_log_line_size = 8192',
            haproxy: { defaults: "timeout client 1h", frontend: "bind 127.0.0.1:6444" },
            registryMirrors: { "registry.example.test": ["http://127.0.0.1:9"] },
        };

        await change(cluster, settings, {
            machines: nodes,
            clusterSteps: ["load-balancer-haproxy"],
            inTurn: controlPlanes,
        });

        for (const machine of controlPlanes) {
            assert.match(await cluster.process(machine, "kube-apiserver"), /^--max-requests-inflight=900$/m, machine);
            assert.match(await cluster.process(machine, "etcd"), /^--quota-backend-bytes=4294967296$/m, machine);
            const log = "/var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log";
            assert.match(
                await cluster.onMachine(machine, `grep --max-count 1 audit.k8s.io ${log}`),
                /"Metadata"/,
                machine,
            );
            const mounts = 'cat "/proc/$(pgrep --newest --exact kube-apiserver)/mountinfo"';
            assert.match(await cluster.onMachine(machine, mounts), / \/machine-id ro,/, machine);
            assert.match(await cluster.process(machine, "kube-scheduler", "environ"), /^GOGC=90$/m, machine);
            const names = "openssl x509 -noout -ext subjectAltName -in /etc/kubernetes/pki/apiserver.crt";
            assert.match(await cluster.onMachine(machine, names), /DNS:api\.example\.test/, machine);
        }
        const path = "jsonpath={.status.capacity.pods}";
        assert.equal(await cluster.kubectl(["get", "node", "worker-1", "--output", path]), "120");
        const restarted = ["rollout", "status", "daemonset/kube-proxy", "--timeout", "2m"];
        await cluster.kubectl(["--namespace", "kube-system", ...restarted]);
        const address = 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}';
        const worker = await cluster.kubectl(["get", "node", "worker-1", "--output", address]);
        const askForMode = `curl --silent --show-error --fail http://${worker.trim()}:10249/proxyMode`;
        assert.match(await cluster.onMachine("control-plane-1", askForMode), /tables$/);
        const dump = await cluster.onMachine("worker-1", "containerd config dump 2>/dev/null");
        assert.match(dump, /^ *max_container_log_line_size = 8192$/m);
        const through = "curl --silent --fail --cacert /etc/haproxy/kubernetes-ca.crt https://127.0.0.1:6444/readyz";
        assert.equal(await cluster.onMachine("load-balancer", through), "ok");
        await cluster.kubectl(["run", "mirrored", "--image", "registry.example.test/nothing:1"]);
        await waitFor("a node to ask the mirror, which does not answer", 60, async () =>
            (await wordsOn("mirrored")).includes("dial tcp 127.0.0.1:9: connect: connection refused")
                ? true
                : undefined,
        );
        await cluster.kubectl(["delete", "pod", "mirrored", "--grace-period", "0"]);
    });

    it("are reported and rolled back when containerd or HAProxy rejects them", async () => {
        // A non-local bind address and a runtime without a type are only detected when HAProxy and containerd start.
        const runtime = '[plugins."io.containerd.cri.v1.runtime"';
        const wrong: { settings: Settings; expected: RegExp }[] = [
            {
                settings: { containerd: `${runtime}]\nmax_log_line_size = 8192` },
                expected: /Ignoring unknown key .*key=max_log_line_size plugin=io\.containerd\.cri\.v1\.runtime/,
            },
            {
                settings: { containerd: `${runtime}.containerd]\ndefault_runtime_name = "kata"` },
                expected: /containerd does not start: [^]*the previous settings were restored/,
            },
            {
                settings: { containerd: "", haproxy: { defaults: "timeout klient 1h" } },
                expected: /rejects the new configuration, and keeps the previous one: .*got 'klient'/,
            },
            {
                settings: { haproxy: { frontend: "bind 198.51.100.1:6443" } },
                expected: /HAProxy does not load its configuration: .*cannot bind socket/,
            },
        ];
        await underTraffic(cluster.api, 5, async () => {
            for (const { settings, expected } of wrong) {
                cluster.configure(settings);
                assert.match(await cluster.start().fails(), expected);
            }
        });
        await change(
            cluster,
            { haproxy: {}, registryMirrors: {} },
            { machines: nodes, clusterSteps: ["load-balancer-haproxy"] },
        );
        const left = await cluster.onMachine("worker-1", "ls /etc/containerd/certs.d /etc/containerd/pulumi-kubeadm");
        assert.doesNotMatch(left, /registry|toml/);
    });

    it("are reported and rolled back when the API server rejects them", async () => {
        const settings = { apiServerExtraArgs: { ...flags, vmodule: "many" } };

        const output = await underTraffic(cluster.api, 5, async () => {
            cluster.configure(settings);
            return cluster.start().fails();
        });

        assert.match(output, /FAILED {2}control-plane-1, while: starting kube-apiserver/);
        assert.match(output, /invalid argument .*many.* for .*--vmodule/);
        assert.match(output, /the change was rolled back/);
        assert.match(await cluster.process("control-plane-1", "kube-apiserver"), /^--max-requests-inflight=900$/m);
        // The revert restores the previous configuration, but the failed node's settle step still runs.
        await change(cluster, { apiServerExtraArgs: flags }, { machines: ["control-plane-1"] });
    });

    it("restart only the API servers when their flags are removed, as the review predicts", async () => {
        await change(cluster, { apiServerExtraArgs: {} }, { machines: controlPlanes, isReviewed: true });
    });
});

/** The messages of a pod's events. */
function wordsOn(pod: string): Promise<string> {
    const path = "jsonpath={.items[*].message}";
    return cluster.kubectl(["get", "events", "--field-selector", `involvedObject.name=${pod}`, "--output", path]);
}
