import assert from "node:assert/strict";
import { kubeProxyConfiguration } from "../../../../components/node/componentConfig";
import {
    allButControlPlane,
    cluster,
    down,
    manifest,
    phases,
    type RunningNode,
    runningNode,
    state,
    wanted,
} from "../../../support/runningNode";
import { nothing } from "../../../support/withFunctions";

const staticPods = nothing(
    "install_backup",
    "generate_manifests",
    "pull_images",
    "reconcile_certificates",
    "components_to_restart",
    "print_certificate_expiry",
);
const upload = "init phase upload-config all";
const addons = [
    "init phase bootstrap-token --skip-token-print",
    "init phase addon coredns",
    "init phase addon kube-proxy",
];
const changed = { CONFIG: "kind: InitConfiguration\n---\nkind: ClusterConfiguration\nclusterName: other" };

describe("what a cluster records of its configuration", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("control-plane", { ...allButControlPlane, ...staticPods });
    });

    it("is brought to what is described once, after the static pods", () => {
        node = runningNode("control-plane", allButControlPlane);
        node.kubeadmWrites("kube-apiserver", manifest("new"));

        const run = node.settle(changed);

        assert.equal(run.stderr, "");
        assert.deepEqual(phases(run).slice(1, -1), [
            "stopping kube-apiserver",
            "starting kube-apiserver",
            "uploading the configuration to the kubeadm ConfigMaps",
            "updating kubeadm's addons",
        ]);
        assert.deepEqual(records(), [upload, ...addons]);
        node.settle(changed);
        assert.deepEqual(records(), [upload, ...addons]);
    });

    for (const section of ["apiServer", "controllerManager", "scheduler", "etcd"]) {
        it(`leaves the addons alone if only ${section} changes, but not if a later field does`, () => {
            const CONFIG = `${changed.CONFIG}\n${section}:\n  extraArgs:\n    - name: v`;
            node.settle(changed);

            node.settle({ CONFIG });
            node.settle({ CONFIG: `${CONFIG}\ndns: {}` });

            assert.deepEqual(records(), [upload, ...addons, upload, upload, ...addons]);
        });
    }

    it("is recorded although a connection breaks", () => {
        node.stub("kubectl", { annotate: '(($(grep --count annotate "$LOG/calls") > 1))' });

        const run = node.settle(changed);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(records(), [upload, ...addons]);
    });

    it("is not retried if etcd is full, and the error recommends repair", () => {
        node.stub("kubectl", { annotate: "echo 'etcdserver: mvcc: database space exceeded' >&2; exit 1" });

        const run = node.settle(changed);

        assert.equal(run.status, 97);
        assert.match(run.stderr, /alarm NOSPACE[^]*npm run repair/);
        assert.equal(node.calls("kubectl").filter((line) => line.includes(" annotate ")).length, 1);
    });

    it("is uploaded again if kubeadm-config was deleted", () => {
        node.stub("kubectl", { annotate: 'grep --quiet upload-config "$LOG/calls"' });

        assert.equal(node.settle().status, 0);
        assert.deepEqual(records(), [upload, ...addons]);
    });

    it("is not what only this node has: its own document", () => {
        const own = "kind: InitConfiguration\nname: another";

        node.settle({
            CONFIG: `${own}\n---\nkind: ClusterConfiguration\n---\nkind: KubeProxyConfiguration\nmode: iptables`,
        });

        assert.deepEqual(records(), []);
    });

    it("is that of kube-proxy too", () => {
        const settings = kubeProxyConfiguration("iptables", { conntrack: { min: 0 } });

        node.settle({ CONFIG: `kind: InitConfiguration\n---\nkind: ClusterConfiguration\n---\n${settings}` });

        assert.deepEqual(records(), [upload, ...addons]);
        assert.match(node.inputs(), /^mode: iptables\nconntrack:\n {2}min: 0$/m);
    });

    ["corednsdeployment", "kubeproxydaemonset"].forEach((target) => {
        it(`is the ${target} that patches make: once for each change of them`, () => {
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 1 }" }), [upload, ...addons]);
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 2 }" }), [upload, ...addons]);
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 2 }" }), []);
        });
    });

    it("keeps lookups on their node while kube-proxy restarts, where they were so before", () => {
        const steps = (): string[] =>
            node.calls().flatMap((line) => /addon [a-z-]+|patch service kube-dns .*/.exec(line) ?? []);
        recordsAfter({ "corednsdeployment.yaml": "spec: { minReadySeconds: 1 }" });
        assert.deepEqual(steps(), ["addon coredns", "addon kube-proxy"]);

        node.write(`${cluster}/preference`, "PreferSameNode");
        recordsAfter({});

        assert.deepEqual(steps().slice(2), [
            "addon coredns",
            'patch service kube-dns --patch {"spec": {"trafficDistribution": "PreferSameNode"}}',
            "addon kube-proxy",
        ]);
    });

    it("is without a patch when that is taken away", () => {
        recordsAfter({ "corednsdeployment.yaml": "spec: { minReadySeconds: 1 }" });

        assert.deepEqual(recordsAfter({}), [upload, ...addons]);
    });

    it("has nothing of patches for a node's own pods and kubelet", () => {
        assert.deepEqual(recordsAfter({ "kube-scheduler.yaml": "{}", "kubeletconfiguration.yaml": "{}" }), []);
    });

    it("lacks the addons until all API servers have the version", () => {
        node.write(`${cluster}/version`, '{\n  "gitVersion": "v1.36.4"\n}\n');

        const run = node.settle(changed);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(records(), [upload]);

        node.write(`${cluster}/version`, '{\n  "gitVersion": "v1.37.1"\n}\n');
        node.settle(changed);
        assert.deepEqual(records(), [upload, upload, ...addons]);
    });

    it("gets the addons when another API server answers only when it is asked again", () => {
        node.write(down, "10.0.0.12:6443/version");

        const run = node.settle(changed, `sleep() { rm ${down}; }`);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(records(), [upload, ...addons]);
    });

    const silent = [
        {
            title: "another API server does not answer",
            part: "10.0.0.12:6443/version",
            seen: /waited 300 s .*\n[^]*seen: {4}the API server at 10\.0\.0\.12 does not report its version: refused\n/,
        },
        {
            title: "the cluster does not say which others there are",
            part: "get nodes",
            seen: /seen: {4}could not list the control planes\n/,
        },
    ];

    silent.forEach(({ title, part, seen }) => {
        it(`is not taken for complete while ${title}: nobody would bring the addons later`, () => {
            node.write(down, part);

            const run = node.settle(changed);

            assert.equal(run.status, 97);
            assert.match(run.stderr, seen);
            assert.deepEqual(records(), [upload]);

            node.remove(down);
            assert.equal(node.settle(changed).status, 0);
            assert.deepEqual(records(), [upload, upload, ...addons]);
        });
    });

    it("has kube-proxy restarted when its configuration has changed", () => {
        node.write(`${wanted}/kube-proxy`, "mode: nftables");

        node.settle(changed);

        assert.deepEqual(restarts().length, 1);
    });

    it("has kube-proxy restarted when an interrupted run has not", () => {
        node.write(`${wanted}/kube-proxy`, "mode: nftables");
        node.write(down, "rollout");
        assert.notEqual(node.settle(changed).status, 0);
        node.remove(down);
        const refused = restarts().length;

        node.settle(changed);

        assert.equal(restarts().length, refused + 1);
        assert.equal(node.exists(`${state}/kube-proxy-changes`), false);
    });

    it("leaves kube-proxy alone when its configuration is the same", () => {
        node.settle(changed);

        assert.deepEqual(restarts(), []);
    });

    it("leaves kube-proxy alone when all of its pods are others anyway", () => {
        node.write(`${wanted}/kube-proxy`, "mode: nftables");
        node.write(`${wanted}/generation`, "2");

        node.settle(changed);

        assert.deepEqual(restarts(), []);
    });

    it("has no kube-proxy where the pod network does its work", () => {
        const run = node.settle({ ...changed, KUBE_PROXY_MODE: "none" });

        assert.equal(run.stderr, "");
        assert.ok(node.kubeadm().includes("init phase addon coredns"));
        assert.match(node.calls("kubectl").join("\n"), /delete daemonset,configmap kube-proxy --ignore-not-found/);
    });

    /** What settling with these patches tells kubeadm about the cluster's records. */
    function recordsAfter(files: Readonly<Record<string, string>>): string[] {
        const before = records().length;
        const names = Object.keys(files);
        const run = node.settle({
            FILE_PATHS: names.map((name) => `pulumi-kubeadm/patches/${name}`),
            FILE_MODES: names.map(() => "0600"),
            FILE_CONTENTS: Object.values(files),
        });
        assert.equal(run.status, 0, run.stderr);
        return records().slice(before);
    }

    function restarts(): string[] {
        return node.calls("kubectl").filter((line) => line.includes("rollout"));
    }

    function records(): string[] {
        return node.kubeadm().filter((line) => [upload, ...addons].includes(line));
    }
});
