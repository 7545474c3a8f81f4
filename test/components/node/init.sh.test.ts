import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { kubeProxyConfiguration } from "../../../components/node/componentConfig";
import { type FakeNode, fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const init = programScript("init");
const values = {
    NODE: "control-plane-1",
    CLAIM: "2-ab",
    IDENTITY: "container-1",
    ADDRESS: "10.0.0.11",
    HAS_ETCD: true,
    SNAPSHOT_CHECKSUM: "",
    ENDPOINT: "10.0.0.5:6443",
    CA_CERTIFICATE: "the CA",
    KUBERNETES_VERSION: "1.37.1",
    KUBE_PROXY_MODE: "auto",
    CONFIG: `kind: InitConfiguration\n---\n${kubeProxyConfiguration("nftables", {})}`,
    FILE_PATHS: ["pki/ca.key", "pki/ca.crt"],
    FILE_MODES: ["0600", "0644"],
    FILE_CONTENTS: ["the key", "the certificate"],
    DIRECT: ["api.example.com"],
};
const initCommand =
    "kubeadm init --skip-token-print --skip-certificate-key-print --ignore-preflight-errors= --config FILE";
const recordKubelet = "kubeadm init phase upload-config kubelet --config FILE";
const begun = "/var/lib/pulumi-kubeadm/node-begun";

describe("init.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.write(begun);
    });

    it("does not reset a node that the program did not create", () => {
        node = fakeNode();
        node.write("/var/lib/etcd/member/snap/db");

        const run = node.run(init, values);

        assert.match(run.stderr, /no sign that pulumi-kubeadm created them/);
        assert.deepEqual(node.calls("kubeadm"), []);
        assert.deepEqual([node.exists("/var/lib/etcd/member/snap/db"), node.exists(begun)], [true, false]);
    });

    it("removes the node-begun marker once the node is a member", () => {
        assert.equal(node.run(init, values).status, 0);

        assert.equal(node.exists(begun), false);
    });

    it("initializes the cluster with the PKI in place", () => {
        const run = node.run(init, values);

        assert.equal(run.stderr, "");
        assert.deepEqual(run.stdout.trim().split("\n"), [
            "control-plane-1: looking for a cluster at 10.0.0.5:6443",
            "control-plane-1: kubeadm init",
            "control-plane-1: annotating the Node",
        ]);
        assert.deepEqual(node.calls("kubeadm"), [initCommand, recordKubelet]);
        assert.equal(node.read("/etc/kubernetes/pki/ca.key"), "the key\n");
        assert.deepEqual(
            [node.mode("/etc/kubernetes/pki/ca.key"), node.mode("/etc/kubernetes/pki/ca.crt")],
            ["600", "644"],
        );
        assert.equal(node.mode("/etc/kubernetes/pulumi-kubeadm/member"), "600");
    });

    it("makes kubeadm bypass the machine's proxy for cluster addresses", () => {
        const proxy = "export https_proxy=http://proxy.example:3128 no_proxy=localhost NO_PROXY=";
        node.stub("kubeadm", "[[ $no_proxy == localhost,api.example.com ]]");

        const run = node.run({ render: (given) => `${proxy}\n${init.render(given)}` }, values);

        assert.deepEqual([run.status, run.stderr], [0, ""]);
    });

    it("annotates the Node with its machine ID", () => {
        node.run(init, values);

        const [mark = ""] = node.calls("kubectl");
        assert.match(
            mark,
            /\/etc\/kubernetes\/admin\.conf --request-timeout 30s --server https:\/\/10\.0\.0\.11:6443 annotate --overwrite node control-plane-1 pulumi-kubeadm\/machine=container-1$/,
        );
    });

    it("annotates kubeadm-config with a hash of the configuration that all control planes share", () => {
        node.run(init, { ...values, KUBE_PROXY_MODE: "iptables" });

        const common = `${kubeProxyConfiguration("iptables", {})}\n`;
        const mark = createHash("sha256").update(common).digest("hex").slice(0, 16);
        assert.match(
            node.calls("kubectl")[1] ?? "",
            new RegExp(
                ` annotate --overwrite configmap kubeadm-config pulumi-kubeadm/addons=[0-9a-f]{16} pulumi-kubeadm/described=${mark}$`,
            ),
        );
    });

    it("deletes super-admin.conf, which cannot be revoked", () => {
        node.stub("kubeadm", `echo kubeconfig >'${node.path("/etc/kubernetes/super-admin.conf")}'`);

        node.run(init, values);

        assert.equal(node.exists("/etc/kubernetes/super-admin.conf"), false);
    });

    it("does nothing on a machine that it has initialized", () => {
        node.run(init, values);
        const before = node.calls("k").length;

        const run = node.run(init, values);

        assert.equal(run.stdout, "control-plane-1: already initialized\n");
        assert.equal(node.calls("k").length, before);
    });

    it("resets the node after an interrupted run, and restores the PKI before kubeadm init", () => {
        node.write("/etc/kubernetes/manifests/kube-apiserver.yaml");
        node.write("/etc/kubernetes/pulumi-kubeadm/patches/old.yaml");
        node.stub("kubeadm", {
            reset: `rm -r '${node.path("/etc/kubernetes")}'`,
            "init --skip": `ls '${node.path("/etc/kubernetes/pki")}'`,
        });

        const run = node.run(init, values);

        assert.equal(run.status, 0);
        assert.deepEqual(node.calls("kubeadm"), [
            "kubeadm reset --force --cleanup-tmp-dir",
            initCommand,
            recordKubelet,
        ]);
        assert.equal(node.read("/var/log/pulumi-kubeadm/init.log"), "ca.crt\nca.key\n");
        assert.equal(node.exists("/etc/kubernetes/pulumi-kubeadm/patches/old.yaml"), false);
    });

    it("refuses to create a second cluster, and leaves the machine unchanged", () => {
        node.stub("curl");

        const run = node.run(init, values);

        assert.equal(run.status, 97);
        assert.match(run.stderr, /while: looking for a cluster at 10\.0\.0\.5:6443\n/);
        assert.match(run.stderr, /seen: {4}a cluster with this CA answers at 10\.0\.0\.5:6443\n/);
        assert.deepEqual(node.calls("kubeadm"), []);
        assert.equal(node.exists("/etc/kubernetes/pki"), false);
    });

    it("recognises a cluster by its CA alone", () => {
        node.run(init, values);

        assert.deepEqual(node.calls("curl"), [
            `curl --noproxy * --silent --max-time 3 --cacert FILE --output /dev/null https://10.0.0.5:6443/livez`,
        ]);
        assert.match(node.inputs(), /^the CA$/m);
    });

    it("gives the load balancer time to see that an interrupted run's API server is gone", () => {
        node.stub("curl", `[[ $(grep -c ^curl "$LOG/calls") == 1 ]]`);

        assert.equal(node.run(init, values).status, 0);
    });

    it("puts no secret into its output, its log or a command line", () => {
        const run = node.run(init, values);

        const shown = [run.stdout, run.stderr, node.read("/var/log/pulumi-kubeadm/init.log"), ...node.calls()].join(
            "\n",
        );
        assert.doesNotMatch(shown, /the key/);
    });

    it("reports the API server's error when the Node cannot be annotated", () => {
        node.stub("kubectl", "echo Unauthorized; exit 1");

        const run = node.run(init, values);

        assert.match(run.stderr, /seen: {4}the Node could not be annotated: Unauthorized\n/);
        assert.equal(node.exists("/etc/kubernetes/pulumi-kubeadm/member"), false);
    });
});

describe("init.sh with a snapshot", () => {
    const file = "/var/lib/pulumi-kubeadm/restore.db";
    const content = "what etcd knew";
    const restoring = { ...values, SNAPSHOT_CHECKSUM: createHash("sha256").update(content).digest("hex") };
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.write(file, content);
        node.stub("etcdutl");
    });

    it("restores etcd's data before kubeadm runs, and deletes the snapshot's stale Nodes", () => {
        const run = node.run(init, restoring);

        assert.equal(run.stderr, "");
        assert.deepEqual(run.stdout.trim().split("\n"), [
            "control-plane-1: looking for a cluster at 10.0.0.5:6443",
            "control-plane-1: restoring etcd's data from the snapshot",
            "control-plane-1: kubeadm init",
            "control-plane-1: deleting the stale Nodes of the restored snapshot",
            "control-plane-1: annotating the Node",
        ]);
        const steps = node.calls().filter((line) => /^(etcdutl|kubeadm|kubectl .*(delete|create))/.test(line));
        assert.deepEqual(
            steps.map((line) => line.replaceAll(node.path("/"), "/").replace(/ --kubeconfig .*:6443/, "")),
            [
                `etcdutl snapshot restore ${file} --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted ` +
                    "--name control-plane-1 --initial-cluster control-plane-1=https://10.0.0.11:2380 " +
                    "--initial-advertise-peer-urls https://10.0.0.11:2380 --initial-cluster-token container-1",
                initCommand.replace(" --config", " --ignore-preflight-errors=DirAvailable--var-lib-etcd --config"),
                recordKubelet,
                "kubectl delete nodes --selector !pulumi-kubeadm/pool --field-selector metadata.name!=control-plane-1",
                "kubectl --namespace kube-system delete pods --selector tier=control-plane " +
                    "--field-selector spec.nodeName!=control-plane-1 --force --grace-period 0",
                "kubectl --namespace kube-system delete lease kube-controller-manager kube-scheduler --ignore-not-found",
                "kubectl --namespace kube-system delete configmap pulumi-kubeadm-state --ignore-not-found",
                "kubectl --namespace kube-system create configmap pulumi-kubeadm-state --from-literal claim=2-ab",
            ],
        );
        assert.equal(node.exists(file), false);
    });

    it("restores no data with external etcd, but deletes the stale Nodes", () => {
        const run = node.run(init, { ...restoring, HAS_ETCD: false });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(node.calls("etcdutl"), []);
        assert.deepEqual(node.calls("kubeadm"), [initCommand, recordKubelet]);
        assert.equal(node.calls("kubectl").filter((line) => line.includes(" delete nodes ")).length, 1);
    });

    it("clears the data of an interrupted restore first", () => {
        node.write(begun);
        node.write("/var/lib/etcd/member/snap/db");
        node.stub("etcdutl", `ls '${node.path("/var/lib")}'`);

        const run = node.run(init, restoring);

        assert.equal(run.status, 0);
        assert.equal(node.read("/var/log/pulumi-kubeadm/init.log"), "pulumi-kubeadm\n");
    });

    it("does nothing on a second run, when the snapshot is already deleted", () => {
        node.run(init, restoring);

        const run = node.run(init, restoring);

        assert.equal(run.stdout, "control-plane-1: already initialized\n");
    });

    it("refuses a snapshot with the wrong checksum", () => {
        node.write(file, "something else");

        const run = node.run(init, restoring);

        assert.match(run.stderr, /seen: {4}the uploaded snapshot does not have the expected checksum\n/);
        assert.deepEqual(node.calls("etcdutl"), []);
        assert.deepEqual(node.calls("kubeadm"), []);
    });

    it("reports etcdutl's error", () => {
        node.stub("etcdutl", "echo 'Error: expected sha256'; exit 1");

        const run = node.run(init, restoring);

        assert.match(run.stderr, /seen: {4}etcdutl could not restore the snapshot\n[^]* {4}Error: expected sha256\n/);
        assert.deepEqual(node.calls("kubeadm"), []);
    });

    it("reports why the stale Nodes could not be deleted", () => {
        node.stub("kubectl", { "delete nodes": "echo Unauthorized; exit 1" });

        const run = node.run(init, restoring);

        assert.match(run.stderr, /seen: {4}the stale Nodes could not be deleted: Unauthorized\n/);
        assert.equal(node.exists("/etc/kubernetes/pulumi-kubeadm/member"), false);
    });
});
