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

describe("the configuration stored in the cluster", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("control-plane", { ...allButControlPlane, ...staticPods });
    });

    it("is updated once, after the static pods", () => {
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

    it("is recorded despite a transient connection error", () => {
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

    it("excludes the node's own InitConfiguration", () => {
        const own = "kind: InitConfiguration\nname: another";

        node.settle({
            CONFIG: `${own}\n---\nkind: ClusterConfiguration\n---\nkind: KubeProxyConfiguration\nmode: iptables`,
        });

        assert.deepEqual(records(), []);
    });

    it("includes kube-proxy's configuration", () => {
        const settings = kubeProxyConfiguration("iptables", { conntrack: { min: 0 } });

        node.settle({ CONFIG: `kind: InitConfiguration\n---\nkind: ClusterConfiguration\n---\n${settings}` });

        assert.deepEqual(records(), [upload, ...addons]);
        assert.match(node.inputs(), /^mode: iptables\nconntrack:\n {2}min: 0$/m);
    });

    ["corednsdeployment", "kubeproxydaemonset"].forEach((target) => {
        it(`is applied once for each change to a ${target} patch`, () => {
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 1 }" }), [upload, ...addons]);
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 2 }" }), [upload, ...addons]);
            assert.deepEqual(recordsAfter({ [`${target}.yaml`]: "spec: { minReadySeconds: 2 }" }), []);
        });
    });

    it("restores kube-dns's PreferSameNode, if it was set, before kube-proxy restarts", () => {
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

    it("is applied again when an addon patch is removed", () => {
        recordsAfter({ "corednsdeployment.yaml": "spec: { minReadySeconds: 1 }" });

        assert.deepEqual(recordsAfter({}), [upload, ...addons]);
    });

    it("excludes patches for static pods and the kubelet", () => {
        assert.deepEqual(recordsAfter({ "kube-scheduler.yaml": "{}", "kubeletconfiguration.yaml": "{}" }), []);
    });

    it("is not applied to the addons until all API servers are upgraded", () => {
        node.write(`${cluster}/version`, '{\n  "gitVersion": "v1.36.4"\n}\n');

        const run = node.settle(changed);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(records(), [upload]);

        node.write(`${cluster}/version`, '{\n  "gitVersion": "v1.37.1"\n}\n');
        node.settle(changed);
        assert.deepEqual(records(), [upload, upload, ...addons]);
    });

    it("is applied to the addons if another API server answers only on a retry", () => {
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
            title: "the control planes cannot be listed",
            part: "get nodes",
            seen: /seen: {4}could not list the control planes\n/,
        },
    ];

    silent.forEach(({ title, part, seen }) => {
        it(`is not marked complete while ${title}, so that the next run updates the addons`, () => {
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

    it("restarts kube-proxy when its configuration has changed", () => {
        node.write(`${wanted}/kube-proxy`, "mode: nftables");

        node.settle(changed);

        assert.deepEqual(restarts().length, 1);
    });

    it("restarts kube-proxy if an interrupted run did not", () => {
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

    it("does not restart kube-proxy when its DaemonSet rolls out anyway", () => {
        node.write(`${wanted}/kube-proxy`, "mode: nftables");
        node.write(`${wanted}/generation`, "2");

        node.settle(changed);

        assert.deepEqual(restarts(), []);
    });

    it("deletes kube-proxy with kubeProxyMode none", () => {
        const run = node.settle({ ...changed, KUBE_PROXY_MODE: "none" });

        assert.equal(run.stderr, "");
        assert.ok(node.kubeadm().includes("init phase addon coredns"));
        assert.match(node.calls("kubectl").join("\n"), /delete daemonset,configmap kube-proxy --ignore-not-found/);
    });

    /** Runs the settle step with these patches, and returns its kubeadm upload and addon calls. */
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
