import assert from "node:assert/strict";
import { at, type Fields } from "../../../../cli/commands/adopt/fields";
import { type Plan, planAdoption } from "../../../../cli/commands/adopt/plan";
import { seenFrom } from "../../../../cli/commands/adopt/seen";
import { clusterConfiguration } from "../../../../components/node/kubeadmConfig";
import { configOf } from "../../../../cli/commands/adopt/settings";
import { encryptionFile } from "../../../../config/encryption";
import { hostsOf } from "../../../support/hosts";
import { running } from "./running";

/** Replaces text in an entry of the control plane. */
type Edit = readonly [entry: string, from: string | RegExp, to: string];

function plan(isOurs: boolean, edits: readonly Edit[] = [], file: Fields = {}, worker = "worker-1"): Plan {
    const machines = running(isOurs).map(({ name, address, entries }) => ({
        name: name.replace("worker-1", worker),
        address,
        entries: (name === "control-plane-1" ? edits : []).reduce(
            (all, [key, from, to]) => ({ ...all, [key]: (all[key] ?? "").replace(from, to) }),
            entries,
        ),
    }));
    const hosts = hostsOf(machines.map(({ name }) => name));
    return planAdoption("dev", { platform: "hosts", hosts, hostsAgent: true, ...file }, seenFrom(machines));
}

function settings({ values, refusals, notes }: Plan): Fields {
    assert.deepEqual([...refusals, ...notes], []);
    return Object.fromEntries(Object.entries(values).filter(([key]) => !/^(platform|hosts|pki)/.test(key)));
}

const basics = {
    adoption: "observe",
    clusterName: "e2e",
    kubernetesVersion: "1.37.3",
    keyAlgorithm: "ECDSA-P256",
    controlPlaneNodes: 1,
    workerNodes: 1,
};
const [api, etcd] = ["/etc/kubernetes/manifests/kube-apiserver.yaml", "/etc/kubernetes/manifests/etcd.yaml"];
const own = "/etc/kubernetes/pulumi-kubeadm";

describe("the plan of an adoption", () => {
    it("keeps upstream's defaults in a foreign cluster", () => {
        assert.deepEqual(settings(plan(false)), {
            ...basics,
            keyAlgorithm: "RSA-2048",
            cni: "none",
            metricsServer: "none",
            controlPlaneEndpoint: "10.0.0.1:6443",
            kubelet: { seccompDefault: false },
            kubeProxyMode: "iptables",
            nodes: { "control-plane-1": { name: "alpha" }, "worker-1": { name: "beta" } },
            controlPlaneTaints: ["node-role.kubernetes.io/control-plane:NoSchedule"],
        });
    });

    it("changes nothing in a second run", () => {
        assert.deepEqual(plan(false, [], plan(false).values), plan(false));
    });

    it("keeps the file's spelling, and drops its one-time keys", () => {
        const kubeProxy = { configSyncPeriod: "1m" };
        const file = { kubeProxy, replace: ["worker-1"], restoreFrom: "a.db", rotation: { version: 2 } };
        assert.deepEqual(
            settings(plan(true, [["documents", "configSyncPeriod: 0s", "configSyncPeriod: 1m0s"]], file)),
            { ...basics, kubeProxy },
        );
    });

    for (const lost of [{ encryptionKeyVersion: 2 }, { encryptionKeyVersion: 2, hardened: true }] as Fields[]) {
        it(`recovers ${JSON.stringify(lost)} without the flags that it implies`, () => {
            const keys = ["A", "B"].map((letter) => `${letter.repeat(43)}=`);
            const config = configOf({ ...basics, ...lost });
            const document = clusterConfiguration({ ...config, controlPlaneEndpoint: "10.0.0.1:6443" });
            const result = plan(true, [
                ["documents", /^.*?---/s, `${document}certificatesDir: /etc/kubernetes/pki\n---`],
                ...keys.map((key, index): Edit => [encryptionFile, "", `{name: key${index + 1}, secret: "${key}"}\n`]),
                ...Object.keys(config.controlPlaneFiles).map((file): Edit => [`${own}/files/1/${file}`, "", ""]),
            ]);
            assert.deepEqual(settings(result), { ...basics, ...lost });
            assert.deepEqual(at(result.values, "pki.encryptionKeys"), keys);
        });
    }

    it("finds pools, and gaps in their numbers", () => {
        const { workerNodes, workerPools, withoutNodes } = settings(plan(false, [], {}, "gpu-2"));
        assert.deepEqual([workerNodes, workerPools, withoutNodes], [0, { gpu: { count: 2 } }, ["gpu-1"]]);
    });

    const recovered: [Edit, string, unknown][] = [
        [["documents", "maxPerCore: null", "maxPerCore: 0"], "kubeProxy", { conntrack: { maxPerCore: 0 } }],
        [["documents", "memorySwap: {}", "failSwapOn: false"], "kubelet", { failSwapOn: false }],
        [["documents", "127.0.0.1", "api.example.com"], "certSANs", ["api.example.com"]],
        [["kubelet-command", /$/, "--v\x002\0"], "nodes.control-plane-1.kubeletExtraArgs", { v: "2" }],
        [["cgroups", "", "tmpfs"], "allowCgroupV1", true],
        [["workloads", "ds pulumi-kubeadm", "ds kubectl"], "cni", "none"],
        [["nodes", /"taints":\[.*?\]/, '"taints":[]'], "controlPlaneTaints", []],
        [["snapshots-key", "", "a".repeat(64)], "etcdSnapshotsKey", "a".repeat(64)],
    ];
    for (const [edit, path, value] of recovered) {
        it(`recovers ${path}`, () => {
            const { values, refusals } = plan(true, [edit]);
            assert.deepEqual([at(values, path), refusals], [value, []]);
        });
    }

    const refused: [Edit, RegExp][] = [
        [["documents", /.*/s, ""], /no control plane can read/],
        [["documents", 'mode: ""', "mode: ipvs"], /IPVS/],
        [["documents", "10.96.0.10", "169.254.25.10"], /node-local DNS/],
        [["documents", "kubernetes/pki", "kubernetes/ssl"], /certificates are in/],
        [["documents", /controlPlaneEndpoint.*/, ""], /no controlPlaneEndpoint/],
        [["documents", " local:", " external:"], /external etcd/],
        [["documents", "0/12", "0/12,fd00::/108"], /dual stack/],
        [["documents", "0/16", "0/16,fd00::/56"], /no IPv6 InternalIP/],
        [["documents", "v1.37.3", "v1.30.1"], /mixed versions.*1.30.1 is not supported/s],
        [["/etc/etcd.env", "", ""], /runs as a host service/],
        [["kubelet-server", "", "https://localhost:6443"], /through localhost/],
        [["kubelet-command", "config.yaml", "other.yaml"], /kubelet reads/],
        [["/etc/kubernetes/pki/ca.key", /.*/s, ""], /ca.key is missing/],
        [["/etc/kubernetes/pki/ca.crt", /.*/s, "$&$&"], /several certificates.*worker-1: \S+ differs/s],
        [["nodes", "10.0.0.3", "10.0.0.4"], /the Node beta.*worker-1: no Node/s],
        [
            ["nodes", '"beta"', '"beta","labels":{"node-role.kubernetes.io/control-plane":""}'],
            /worker-1: this machine's name does not match its role/,
        ],
        [["nodes", "containerd:", "cri-o:"], /runtime is cri-o/],
        [[etcd, "3.7.0", "3.7.9"], /etcd 3.7.9 is newer/],
        [[etcd, "/var/lib", "/srv"], /data directory/],
        [[api, '"--', '"--encryption-provider-config=/a","--'], /unreadable/],
        [["containerd", "/var/lib", "/srv"], /containerd's root/],
        [["containerd", "overlayfs", "zfs"], /snapshotter is zfs/],
        [["containerd", "true", "false"], /cgroupfs/],
        [["docker", "", "/usr/bin/dockerd"], /Docker/],
        [["kubectl", /.*/, ""], /kubectl is missing/],
        [["path", "", "/bin:"], /sudo's PATH/],
    ];
    for (const [edit, expected] of refused) {
        it(`refuses: ${expected.source}`, () => {
            assert.match(plan(false, [edit]).refusals.join("\n"), expected);
        });
    }

    const noted: [Edit, RegExp][] = [
        [[api, '"--', '"--profiling=false","--'], /--profiling was set by hand/],
        [[api, "/etc/ssl/certs", "/srv"], /volume .srv/],
        [["/etc/kubernetes/manifests/kube-vip.yaml", "", ""], /static pod kube-vip/],
        [["/etc/systemd/system/kubelet.service.d/20-a.conf", "", ""], /drop-in/],
        [["/var/lib/kubelet/config.yaml", "", "maxPods: 9\n"], /maxPods/],
        [["containerd", "= 0", "= -5"], /oom_score/],
        [[`${own}/patches/etcd.yaml`, "", ""], /etcd.yaml in patches/],
        [["addons", "", "configmap/pulumi-kubeadm-addon-traefik"], /lacks.*traefik/],
        [["snapshots-key", "", "a".repeat(64)], /an S3 URL/],
    ];
    for (const [edit, expected] of noted) {
        it(`lists: ${expected.source}`, () => {
            assert.match(plan(true, [edit]).notes.join("\n"), expected);
        });
    }
});
